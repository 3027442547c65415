package dev.inorder.launcher.client;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import dev.inorder.launcher.terminal.Details;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Output;
import dev.inorder.launcher.terminal.Table;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What a command shows of a list: the beginning, or one thing of it whole. */
public final class Listing {
  private static final int MOST = 10_000;

  @Parameters(arity = "0..1", paramLabel = "ID", description = "Show this item in detail.")
  private Optional<String> id = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "50",
      description = "Maximum number of items, 1 to " + MOST + ". Default: ${DEFAULT-VALUE}.")
  private int limit;

  public static void checkLimit(int limit) {
    if (limit < 1 || limit > MOST) {
      throw wrongUse("--limit must be 1 to " + MOST);
    }
  }

  /** The one item, or else the list with its filters. */
  public Query select(Query list) {
    checkLimit(limit);
    return id.map(list::item).orElse(list);
  }

  /** Shows what {@link #select} chose. */
  public int show(Server server, Query query, Output output, Table table) {
    if (id.isPresent()) {
      var found = server.get(query);
      output.print(found, () -> Details.lines(found, output.terminal()));
    } else if (output.isJson()) {
      output.printPages(server.pages(query, limit));
    } else {
      server.pages(query, limit).forEach(page -> table.add(page.path("items")));
      output.print(table.linesOr("No results.", output.terminal()));
    }
    return ExitCode.DONE.code();
  }
}
