package dev.inorder.kit.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.kit.database.ByteBudget;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Which part of a list was asked for. A cursor names the last item that was shown, and the list
 * that it belongs to, so that one list's cursor is refused by another.
 *
 * @param list the list's name
 * @param after the key of the item behind which the page begins; empty for the first page
 */
public record Paging(String list, int limit, Optional<String> after) {
  /** The two parameters of every list. */
  public static final String LIMIT = "limit";

  public static final String CURSOR = "cursor";

  /** Lists one flow's events in seq order, starting after this seq. The keys are then seqs. */
  public static final String AFTER_SEQ = "after_seq";

  private static final String BY_SEQ = "-by-seq";
  private static final Set<String> WITH_AFTER_SEQ =
      Set.of(AFTER_SEQ, "flow_id", "source", LIMIT, CURSOR);
  private static final int DEFAULT_LIMIT = 50;
  private static final int LARGEST_LIMIT = 500;

  /**
   * Reads the two parameters.
   *
   * @throws RequestRejected if limit or cursor is not valid
   */
  public static Paging of(String list, Map<String, String> query) {
    int limit = Request.whole(query, LIMIT, 1, LARGEST_LIMIT).orElse(DEFAULT_LIMIT);
    var start = afterSeq(query);
    var name = start.isPresent() ? list + BY_SEQ : list;
    return new Paging(
        name,
        limit,
        Optional.ofNullable(query.get(CURSOR)).map(cursor -> key(name, cursor)).or(() -> start));
  }

  private static Optional<String> afterSeq(Map<String, String> query) {
    var seq = Optional.ofNullable(query.get(AFTER_SEQ));
    if (seq.isPresent() && position(seq.get()).isEmpty()) {
      throw Request.invalid(AFTER_SEQ, "must be an integer of at most 18 digits");
    }
    if (seq.isPresent()
        && !(query.containsKey("flow_id") && WITH_AFTER_SEQ.containsAll(query.keySet()))) {
      throw Request.invalid(
          AFTER_SEQ, "requires flow_id and cannot be combined with other filters");
    }
    return seq;
  }

  public boolean isBySeq() {
    return list.endsWith(BY_SEQ);
  }

  /** An event's key in this list. */
  public String keyOf(long position, long seq) {
    return Long.toString(isBySeq() ? seq : position);
  }

  /** How many items to read: one more than are shown, which tells whether there is a next page. */
  public int toRead() {
    return limit + 1;
  }

  /** The key as a type of its own; the refusal of one that is none. */
  public <T> Optional<T> after(Function<String, Optional<T>> parse) {
    return after.map(key -> parse.apply(key).orElseThrow(Paging::notACursor));
  }

  /** The key as a position; 0 for the first page. */
  public long afterPosition() {
    return after(Paging::position).orElse(0L);
  }

  /** The key as a position, in a list that begins with the newest. */
  public long beforePosition() {
    return after(Paging::position).orElse(Long.MAX_VALUE);
  }

  /** The page that shows what was read. */
  public <T> Response answer(List<T> read, Function<T, JsonNode> json, Function<T, String> key) {
    return answer(read, json, key, ignored -> "");
  }

  /**
   * The same for items that were read within a {@link ByteBudget}. The item that exceeded it starts
   * the next page.
   *
   * @param text the part of an item that counts towards the budget
   */
  public <T> Response answer(
      List<T> read, Function<T, JsonNode> json, Function<T, String> key, Function<T, String> text) {
    var budget = new ByteBudget();
    read.stream().map(text).mapToLong(ByteBudget::sizeOf).forEach(budget::spend);
    int fitting = budget.isExceeded() ? Math.max(1, read.size() - 1) : read.size();
    var shown = read.subList(0, Math.min(limit, fitting));
    var page = JsonNodeFactory.instance.objectNode();
    var items = page.putArray("items");
    shown.forEach(item -> items.add(json.apply(item)));
    boolean hasNext = read.size() > shown.size();
    page.put("next_cursor", hasNext ? cursor(key.apply(shown.getLast())) : null);
    return Response.json(200, page);
  }

  private String cursor(String key) {
    var text = list + " " + key;
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }

  private static String key(String list, String cursor) {
    try {
      var text = new String(Base64.getUrlDecoder().decode(cursor), UTF_8);
      if (text.startsWith(list + " ")) {
        return text.substring(list.length() + 1);
      }
      throw notACursor();
    } catch (IllegalArgumentException e) {
      throw notACursor();
    }
  }

  private static Optional<Long> position(String key) {
    return key.matches("[0-9]{1,18}") ? Optional.of(Long.valueOf(key)) : Optional.empty();
  }

  private static RequestRejected notACursor() {
    return Request.invalid(CURSOR, "must be a next_cursor returned by this list");
  }
}
