package dev.inorder.producer.feed;

import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.producer.epoch.EpochStore;
import dev.inorder.producer.feed.Fetch.Page;
import dev.inorder.producer.model.FeedCursor;
import dev.inorder.producer.model.FeedCursor.FeedPoint;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.Reader.TypeFilter;
import dev.inorder.producer.store.FeedRunTable;
import dev.inorder.producer.store.ReaderTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a reader's position in the feed, and reads the page of events after it. */
public record FeedStore(Database database) {
  private static final String STATE =
      """
      SELECT cursor_key, (SELECT max(number) FROM epoch), %s, %s, (SELECT string_agg(type || ' ' || digest, ',') FROM flow_type),
        EXISTS (SELECT 1 FROM voided) OR EXISTS (SELECT 1 FROM reader_decision)
      FROM feed WHERE one = 1\
      """
          .formatted(FeedRunTable.HEAD, FeedRunTable.RUNS);

  /** Nothing is known of an epoch that was itself lost in a restore. */
  private static final String SHARED_WITH_EPOCH =
      """
      SELECT coalesce(min(start), 0) FROM feed_epoch
      WHERE epoch > ?1 AND EXISTS (SELECT 1 FROM epoch WHERE number = ?1)\
      """;

  private static final String DEFINITION = "SELECT definition FROM flow_type WHERE type = ?";

  /**
   * All that a fetch reads before the events.
   *
   * @param slots those from a number up to a limit after it
   * @param digests of the flow types, by name
   */
  private record State(
      String key,
      long epoch,
      long head,
      List<FeedRunTable.Slot> slots,
      List<Map.Entry<String, String>> digests,
      boolean hasVoids) {
    static State find(Snapshot view, long number, int limit) {
      view.reusePlans();
      Row.Reader<State> reader =
          row ->
              new State(
                  row.text(1),
                  row.integer(2),
                  row.integer(3),
                  FeedRunTable.parse(row.text(4), number, number + limit),
                  row.optionalText(5).map(State::pairs).orElse(List.of()),
                  row.flag(6));
      return view.one(STATE, reader, number, number + limit);
    }

    private static List<Map.Entry<String, String>> pairs(String text) {
      return Stream.of(text.split(",", -1))
          .sorted()
          .map(pair -> pair.split(" ", 2))
          .map(pair -> Map.entry(pair[0], pair[1]))
          .toList();
    }
  }

  /** What the store has of a reader and its cursor. */
  public ReaderPosition locate(Fetch request) {
    return database.poll(view -> locate(view, request), ignored -> false);
  }

  private ReaderPosition locate(Snapshot view, Fetch request) {
    var given = FeedCursor.parse(request.cursor());
    var state = State.find(view, given.map(cursor -> cursor.furthest().number()).orElse(0L), 0);
    var reader = ReaderTable.find(view, request.caller().name());
    var signed = given.filter(cursor -> cursor.text(state.key).equals(request.cursor()));
    var held = signed.filter(cursor -> isHeld(view, state, cursor));
    if (held.isPresent()) {
      return held(request, held.get(), state, reader, missingTypes(state.digests, request));
    }
    // A later epoch means a rollback to before a resume. A clone's cursor looks the same.
    boolean isLost = signed.filter(cursor -> cursor.epoch() >= state.epoch).isPresent();
    var status = request.cursor().isEmpty() ? Status.NEW : isLost ? Status.LOST : Status.FOREIGN;
    long shared =
        signed.map(cursor -> Math.min(cursor.number(), sharedWith(view, cursor))).orElse(0L);
    // Only a reader that joined after the backup lacks a row. What was committed since the restore
    // is news to it.
    long start =
        given
            .filter(ignored -> reader.isEmpty())
            .map(cursor ->
                FeedRunTable.lastCommittedBy(
                    view, cursor.start().at(), Math.min(cursor.start().number(), state.head)))
            .orElse(status == Status.NEW ? state.head : 0);
    return new ReaderPosition(
        reader,
        signed,
        status,
        shared,
        start,
        FeedRunTable.point(view, state.head, List.of()),
        Optional.empty());
  }

  private static ReaderPosition held(
      Fetch request,
      FeedCursor cursor,
      State state,
      Optional<Reader> reader,
      List<?> missingTypes) {
    var idle =
        reader
            .filter(known ->
                cursor.equals(
                    new FeedCursor(
                        state.epoch,
                        state.head,
                        cursor.furthest(),
                        known.start(),
                        request.filter())))
            .filter(ignored -> request.flows().isEmpty() && missingTypes.isEmpty())
            .map(ignored ->
                new Page(
                    cursor.text(state.key),
                    0,
                    false,
                    List.of(),
                    List.of(),
                    List.of(),
                    Map.of(),
                    List.of()));
    return new ReaderPosition(
        reader,
        Optional.of(cursor),
        Status.HELD,
        cursor.number(),
        cursor.start().number(),
        cursor.furthest(),
        idle);
  }

  private static boolean isHeld(Snapshot view, State state, FeedCursor cursor) {
    var furthest = cursor.furthest();
    if (furthest.number() > state.head) {
      return false;
    }
    var check = FeedRunTable.point(view, furthest.number(), state.slots).check();
    return List.of(check, furthest.check()).contains(FeedPoint.UNCHECKED)
        ? cursor.epoch() == state.epoch || furthest.number() <= sharedWith(view, cursor)
        : check.equals(furthest.check());
  }

  private static long sharedWith(Snapshot view, FeedCursor cursor) {
    return view.one(SHARED_WITH_EPOCH, row -> row.integer(1), cursor.epoch());
  }

  /**
   * The events after a number, or those of the request's flows. Events follow only once the reader
   * has every definition.
   */
  public Read read(Fetch request, ReaderPosition place, Reader reader, long after) {
    return database.read(view -> {
      var state = State.find(view, after, request.limit());
      var slots = state.slots;
      var events =
          new SqlFeedEvents(
              view, request, reader.name(), place.pastTypes(reader, request), state.hasVoids);
      FeedRunTable.require(view, place.anchor(), slots);
      var missing = missingTypes(state.digests, request);
      var definitions = definitions(view, missing);
      long last = after;
      if (definitions.size() == missing.size()) {
        request.flows().forEach((flow, seq) -> events.addFlow(flow, seq, after));
        last =
            request.flows().isEmpty()
                ? events.addAfter(
                    after, FeedRunTable.following(view, after, request.limit(), slots))
                : after;
      }
      // A reader that is sent back may have any event up to the head, which is then the anchor.
      var furthest =
          place.status() != Status.NEW && place.anchor().number() >= last
              ? place.anchor()
              : FeedRunTable.point(view, last, slots);
      var cursor = new FeedCursor(state.epoch, last, furthest, reader.start(), request.filter());
      boolean hasForgotten =
          place.status() != Status.NEW
              && place
                  .cursor()
                  .filter(old -> old.epoch() == state.epoch && old.start().equals(reader.start()))
                  .isEmpty();
      var page =
          new Page(
              cursor.text(state.key),
              Math.max(0, state.head - last),
              hasForgotten,
              definitions,
              events.entries(),
              events.erasures(),
              events.ends(),
              state.epoch > 1 ? EpochStore.all(view) : List.of());
      return new Read(page, held(request, cursor, state, Optional.of(reader), missing));
    });
  }

  private static List<Map.Entry<String, String>> missingTypes(
      List<Map.Entry<String, String>> digests, Fetch request) {
    return digests.stream()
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

  /** A page, and where its reader stands once it has stored it. */
  public record Read(Page page, ReaderPosition next) {}

  /**
   * Where a reader stands.
   *
   * @param cursor the one that it sent, if that is of this database or a copy
   * @param shared up to this number the reader has read the events that are here now
   * @param start where it began, if the store has to learn that from its cursor
   * @param anchor later transactions of the fetch require it, since a failover may lose it
   *     meanwhile
   * @param idle the page to send if nothing follows; empty if the reader needs a new cursor or a
   *     definition
   */
  public record ReaderPosition(
      Optional<Reader> reader,
      Optional<FeedCursor> cursor,
      Status status,
      long shared,
      long start,
      FeedPoint anchor,
      Optional<Page> idle) {
    /**
     * Every type that the reader has read. After a restore of the producer, its cursor may know
     * more than its row.
     */
    TypeFilter pastTypes(Reader stored, Fetch request) {
      return cursor
          .map(FeedCursor::filter)
          .map(stored.pastTypes()::union)
          .orElse(stored.pastTypes())
          .union(request.knownTypes());
    }

    /**
     * Whether the reader has never come as far as a row says, also counting what it now rereads.
     */
    boolean isBehind(Reader stored) {
      return switch (status) {
        case NEW -> stored.start().number() < stored.progress().fetched();
        case HELD -> anchor.number() < stored.progress().fetched();
        case LOST, FOREIGN -> false;
      };
    }

    /** Whether the reader has read events that the feed does not have. */
    boolean isAhead() {
      return status == Status.LOST || status == Status.FOREIGN;
    }
  }

  /** What a cursor is to this feed. */
  public enum Status {
    /** The reader has none yet. */
    NEW,
    HELD,
    /** This very database issued it, and no longer has its events. */
    LOST,
    /** It is from before a known restore, from a copy, or damaged. */
    FOREIGN
  }
}
