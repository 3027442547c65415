package dev.inorder.producer.feed;

import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.producer.reader.ReaderTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The feed in the producer's database. */
public record SqlFeed(Database database) implements Feed {
  private static final String STATE =
      "SELECT cursor_key, (SELECT max(number) FROM epoch), " + FeedRunTable.HEAD + " FROM feed";

  /** Nothing is known of an epoch that was itself lost in a restore. */
  private static final String SHARED_WITH_EPOCH =
      """
      SELECT coalesce(min(start), 0) FROM feed_epoch
      WHERE epoch > ?1 AND EXISTS (SELECT 1 FROM epoch WHERE number = ?1)\
      """;

  /** No reader's recorded cursor has moved since the state that was restored. */
  private static final String OPEN_EPOCH =
      "INSERT INTO feed_epoch (epoch, start) SELECT ?, coalesce(min(fetched), 0) FROM reader";

  private static final String DIGESTS = "SELECT type, digest FROM flow_type ORDER BY type";
  private static final String DEFINITION = "SELECT definition FROM flow_type WHERE type = ?";

  private record State(String key, long epoch, long head) {
    static State find(Snapshot view) {
      return view.one(STATE, row -> new State(row.text(1), row.integer(2), row.integer(3)));
    }
  }

  /** Notes where the cursors that a restore has lost go on. */
  public static void openEpoch(Transaction tx, long epoch) {
    tx.changeOne(OPEN_EPOCH, epoch);
  }

  @Override
  public Place locate(Fetch request) {
    return database.poll(view -> locate(view, request), _ -> false);
  }

  @Override
  public Page read(Fetch request, long after) {
    return database.read(view -> read(view, request, after));
  }

  private static Place locate(Snapshot view, Fetch request) {
    var state = State.find(view);
    var cursor = Cursor.parse(request.cursor());
    var signed = cursor.filter(given -> given.text(state.key).equals(request.cursor()));
    var held = signed.filter(given -> given.number() <= state.head && matches(view, given));
    var lost = signed.filter(_ -> held.isEmpty());
    long shared =
        held.map(Cursor::number)
            .or(() ->
                lost.map(given ->
                    Math.min(
                        given.number(),
                        view.one(SHARED_WITH_EPOCH, row -> row.integer(1), given.epoch()))))
            .orElse(0L);
    var idle =
        held.filter(given -> given.number() == state.head && given.epoch() == state.epoch)
            .filter(given ->
                given.filter().equals(request.filter()) && missingTypes(view, request).isEmpty())
            .map(_ -> new Page(request.cursor(), 0, List.of(), List.of(), Map.of()));
    var reader = ReaderTable.find(view, request.caller().name());
    return new Place(reader, held, lost.map(Cursor::epoch), shared, state.head, idle);
  }

  private static boolean matches(Snapshot view, Cursor cursor) {
    var check = FeedRunTable.check(view, cursor.number());
    return check.equals(cursor.check())
        || List.of(check, cursor.check()).contains(Cursor.UNCHECKED);
  }

  /** Events follow only once the reader has every definition. */
  private static Page read(Snapshot view, Fetch request, long after) {
    var state = State.find(view);
    var missing = missingTypes(view, request);
    var definitions = definitions(view, missing);
    var events = new SqlFeedEvents(view, request);
    long last = after;
    if (definitions.size() == missing.size()) {
      request.flows().forEach(events::addFlow);
      last = request.flows().isEmpty() ? events.addAfter(after) : after;
    }
    var cursor = new Cursor(state.epoch, last, FeedRunTable.check(view, last), request.filter());
    return new Page(
        cursor.text(state.key),
        Math.max(0, state.head - last),
        definitions,
        events.entries(),
        events.ends());
  }

  private static List<Map.Entry<String, String>> missingTypes(Snapshot view, Fetch request) {
    return view.list(DIGESTS, row -> Map.entry(row.text(1), row.text(2))).stream()
        .filter(type ->
            request.filter().matches(type.getKey())
                && !request.definitions().contains(type.getValue()))
        .toList();
  }

  private static List<Page.Definition> definitions(
      Snapshot view, List<Map.Entry<String, String>> types) {
    List<Page.Definition> definitions = new ArrayList<>();
    long bytes = 0;
    for (int i = 0; i < types.size() && bytes < FeedLimits.PAGE_BYTES; i++) {
      var json = view.one(DEFINITION, row -> row.text(1), types.get(i).getKey());
      definitions.add(new Page.Definition(types.get(i).getKey(), types.get(i).getValue(), json));
      bytes += ByteBudget.sizeOf(json);
    }
    return definitions;
  }
}
