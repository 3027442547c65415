package dev.inorder.producer.feed;

import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.kit.operations.CodePath;
import dev.inorder.producer.continuity.CursorIssuer;
import dev.inorder.producer.continuity.ReaderPosition;
import dev.inorder.producer.continuity.ReaderRow;
import dev.inorder.producer.continuity.SqlCursors;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.store.FeedRunTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds a reader's position in the feed, and reads the page of events after it.
 *
 * @param served told of each page that moves a cursor
 */
public record FeedStore(Database database, FeedTail tail, Consumer<CodePath> served) {
  private static final String DIGESTS =
      "(SELECT coalesce(string_agg(type || ' ' || digest, ','), '') FROM flow_type)";

  /** Changes with everything that a page depends on, apart from the reader and the events. */
  public static final String VERSION = SqlCursors.VERSION + " || ' ' || " + DIGESTS;

  private static final String STATE =
      """
      SELECT %s, %s AS head, %s AS runs, %s AS digests,
        EXISTS (SELECT 1 FROM voided) OR EXISTS (SELECT 1 FROM reader_decision) AS has_voids
      FROM feed WHERE one = 1\
      """
          .formatted(SqlCursors.COLUMNS, FeedRunTable.HEAD, FeedRunTable.RUNS, DIGESTS);

  private static final String DEFINITION = "SELECT definition FROM flow_type WHERE type = ?";

  /**
   * Where a reader stands.
   *
   * @param idle the page to send if no event comes; empty if the reader already lacks an event, a
   *     definition or a new cursor
   */
  record Located(ReaderPosition position, Optional<FeedPage> idle, Terms terms) {}

  /** A page, and where its reader stands once it has stored it. */
  record Read(FeedPage page, Located next) {}

  /**
   * What applies to a reader's pages for as long as the {@link #VERSION} stays the same.
   *
   * @param missingTypes the name and digest of each flow type whose definition the reader lacks
   */
  record Terms(String version, CursorIssuer issuer, List<Map.Entry<String, String>> missingTypes) {
    Located at(ReaderPosition position, Fetch request, String cursor, long head) {
      boolean isIdle =
          request.flows().isEmpty()
              && missingTypes.isEmpty()
              && issuer.isAtHead(position, head, request.filter());
      return new Located(
          position, isIdle ? Optional.of(FeedPage.empty(cursor)) : Optional.empty(), this);
    }
  }

  /** All that a fetch reads before the events. */
  private record State(SqlCursors cursors, String digests, boolean hasVoids) {
    /** Also reads which outbox positions have the numbers from one to another. */
    static State find(Snapshot view, long first, long last) {
      view.reusePlans();
      Row.Reader<State> reader =
          row ->
              new State(
                  SqlCursors.read(
                      view,
                      row,
                      row.integer("head"),
                      FeedRunTable.parse(row.text("runs"), first, last)),
                  row.text("digests"),
                  row.flag("has_voids"));
      return view.one(STATE, reader, first, last);
    }

    Terms terms(Fetch request) {
      var missing =
          Stream.of(digests.split(",", -1))
              .filter(pair -> !pair.isEmpty())
              .sorted()
              .map(pair -> pair.split(" ", 2))
              .filter(pair -> request.reads(pair[0]) && !request.definitions().contains(pair[1]))
              .map(pair -> Map.entry(pair[0], pair[1]))
              .toList();
      return new Terms(cursors.version() + " " + digests, cursors.issuer(), missing);
    }
  }

  Located locate(Fetch request) {
    long furthest = SqlCursors.furthest(request.cursor());
    return database.poll(
        view -> {
          var state = State.find(view, furthest, furthest);
          var position = state.cursors.locate(request.caller().name(), request.cursor());
          return state.terms(request).at(position, request, request.cursor(), state.cursors.head());
        },
        ignored -> false);
  }

  /** Reads the next events, or those of the request's flows. */
  Read read(Fetch request, Located from, ReaderRow row, Reader.Contact contact) {
    var fast = tail.read(request, from, row, contact);
    var read =
        fast.orElseGet(
            () -> database.read(view -> read(view, request, from.position, row, contact)));
    if (!read.page.cursor().equals(request.cursor())) {
      served.accept(fast.isPresent() ? CodePath.FAST : CodePath.GENERAL);
    }
    return read;
  }

  /** Events follow only once the reader has every definition, because it could not apply them. */
  private static Read read(
      Snapshot view, Fetch request, ReaderPosition from, ReaderRow row, Reader.Contact contact) {
    long after = contact.fetched();
    var state = State.find(view, after, after + request.limit());
    var slots = state.cursors.slots();
    var terms = state.terms(request);
    var events = new SqlFeedEvents(view, request, row.name(), contact.pastTypes(), state.hasVoids);
    FeedRunTable.require(view, from.anchor(), slots);
    var definitions = definitions(view, terms.missingTypes);
    long last = after;
    if (definitions.size() == terms.missingTypes.size()) {
      request.flows().forEach((flow, seq) -> events.addFlow(flow, seq, after));
      if (request.flows().isEmpty()) {
        last = events.addAfter(after, FeedRunTable.following(view, after, request.limit(), slots));
      }
    }
    var issuer = terms.issuer;
    var next =
        issuer.next(
            from, row, last, number -> FeedRunTable.point(view, number, slots), request.filter());
    var page =
        new FeedPage(
            issuer.text(next),
            Math.max(0, state.cursors.head() - last),
            issuer.hasForgotten(from, row.reader()),
            definitions,
            events.entries(),
            events.erasures(),
            events.ends(),
            issuer::conflictsBefore);
    return new Read(page, terms.at(next, request, page.cursor(), state.cursors.head()));
  }

  private static List<FeedPage.Definition> definitions(
      Snapshot view, List<Map.Entry<String, String>> types) {
    List<FeedPage.Definition> definitions = new ArrayList<>();
    long bytes = 0;
    for (int i = 0; i < types.size() && bytes < FeedLimits.PAGE_BYTES; i++) {
      var json = view.one(DEFINITION, row -> row.text(1), types.get(i).getKey());
      definitions.add(
          new FeedPage.Definition(types.get(i).getKey(), types.get(i).getValue(), json));
      bytes += ByteBudget.sizeOf(json);
    }
    return definitions;
  }
}
