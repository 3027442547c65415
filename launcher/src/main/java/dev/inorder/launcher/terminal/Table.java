package dev.inorder.launcher.terminal;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Rows under aligned columns, as wide as the terminal at most where that can be. */
public final class Table {
  private static final String GAP = "  ";
  private static final int SHORTEST_ID = 9;

  private final List<Column> columns;
  private final List<Row> rows = new ArrayList<>();
  private Function<JsonNode, String> note = ignored -> "";

  public Table(Column... columns) {
    this.columns = List.of(columns);
  }

  /** The cells of a row, and a sentence below it, which may be empty. */
  private record Row(List<String> cells, String note) {}

  public Table withNote(Function<JsonNode, String> note) {
    this.note = note;
    return this;
  }

  /** Adds a row for each item. */
  public Table add(Iterable<JsonNode> items) {
    for (var item : items) {
      var cells = columns.stream().map(column -> Printable.escape(column.cell().apply(item)));
      rows.add(new Row(cells.toList(), note.apply(item)));
    }
    return this;
  }

  /** The table, or a sentence if it has no rows. */
  public List<String> linesOr(String empty, Terminal terminal) {
    return rows.isEmpty() ? List.of(empty) : lines(terminal);
  }

  /** The table as it is to be printed. */
  public List<String> lines(Terminal terminal) {
    var widths = widths(terminal);
    List<String> lines = new ArrayList<>();
    var heads = columns.stream().map(Column::head).toList();
    if (heads.stream().anyMatch(head -> !head.isEmpty())) {
      lines.add(line(heads, widths, Colours.NONE));
    }
    for (var row : rows) {
      lines.add(line(row.cells, widths, Colours.of(terminal)));
      lines.addAll(Text.wrapped(row.note, terminal.columns(), GAP));
    }
    return lines;
  }

  private String line(List<String> cells, int[] widths, Colours colours) {
    return IntStream.range(0, widths.length)
        .filter(i -> widths[i] > 0)
        .mapToObj(i -> cell(columns.get(i).kind(), cells.get(i), widths[i], colours))
        .collect(joining(GAP))
        .stripTrailing();
  }

  private static String cell(Column.Kind kind, String text, int width, Colours colours) {
    var shown = Text.shortened(text, width);
    var room = " ".repeat(width - Text.width(shown));
    return switch (kind) {
      case NUMBER -> room + shown;
      case WORD -> colours.word(shown) + room;
      case ID, TEXT, OPTIONAL -> shown + room;
    };
  }

  /** As wide as their cells; the widest identifiers give way where the terminal is too narrow. */
  private int[] widths(Terminal terminal) {
    var widths = IntStream.range(0, columns.size()).map(this::natural).toArray();
    long gaps = IntStream.of(widths).filter(width -> width > 0).count() - 1;
    long room = terminal.columns() - GAP.length() * gaps;
    while (terminal.isThere() && IntStream.of(widths).sum() > room) {
      var widest =
          IntStream.range(0, widths.length)
              .filter(i -> columns.get(i).kind() == Column.Kind.ID && widths[i] > SHORTEST_ID)
              .reduce((a, b) -> widths[a] >= widths[b] ? a : b);
      if (widest.isEmpty()) {
        break;
      }
      widths[widest.getAsInt()]--;
    }
    return widths;
  }

  private int natural(int column) {
    int widest = rows.stream().mapToInt(row -> Text.width(row.cells.get(column))).max().orElse(0);
    boolean isUnused = widest == 0 && columns.get(column).kind() == Column.Kind.OPTIONAL;
    return isUnused ? 0 : Math.max(widest, columns.get(column).head().length());
  }

  /**
   * A column of a {@link Table}.
   *
   * @param head what stands above it
   * @param cell what it shows of a row; at first, the member that is named like the head
   */
  public record Column(String head, Kind kind, Function<JsonNode, String> cell) {

    /** How the cells of a column are shown. */
    enum Kind {
      /** An identifier: shortened in the middle where a terminal is too narrow. */
      ID,

      /** A number, to the right. */
      NUMBER,

      /** A word of the protocol, coloured by what it means. */
      WORD,

      /** Text that only some flows have. The column is left out if no row has any. */
      OPTIONAL,

      /** Anything else. */
      TEXT
    }

    private Column(String head, Kind kind) {
      this(head, kind, row -> row.path(head).asText());
    }

    /** The same, showing what is at a JSON pointer. */
    public Column at(String pointer) {
      return of(row -> row.at(pointer).asText());
    }

    public Column of(Function<JsonNode, String> other) {
      return new Column(head, kind, other);
    }

    public static Column id(String head) {
      return new Column(head, Kind.ID);
    }

    public static Column number(String head) {
      return new Column(head, Kind.NUMBER);
    }

    public static Column word(String head) {
      return new Column(head, Kind.WORD);
    }

    public static Column optional(String head) {
      return new Column(head, Kind.OPTIONAL);
    }

    public static Column text(String head) {
      return new Column(head, Kind.TEXT);
    }
  }
}
