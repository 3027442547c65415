package dev.inorder.producer.feed;

import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.kit.database.ByteBudget;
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
import java.util.stream.Stream;

/** Finds a reader's position in the feed, and reads the page of events after it. */
public record FeedStore(Database database) {
  private static final String STATE =
      """
      SELECT %s, %s AS head, %s AS runs, (SELECT string_agg(type || ' ' || digest, ',') FROM flow_type) AS digests,
        EXISTS (SELECT 1 FROM voided) OR EXISTS (SELECT 1 FROM reader_decision) AS has_voids
      FROM feed WHERE one = 1\
      """
          .formatted(SqlCursors.COLUMNS, FeedRunTable.HEAD, FeedRunTable.RUNS);

  private static final String DEFINITION = "SELECT definition FROM flow_type WHERE type = ?";

  /**
   * Where a reader stands.
   *
   * @param idle the page to send if no event comes; empty if the reader already lacks an event, a
   *     definition or a new cursor
   */
  record Located(ReaderPosition position, Optional<FeedPage> idle) {}

  /** A page, and where its reader stands once it has stored it. */
  record Read(FeedPage page, Located next) {}

  /**
   * All that a fetch reads before the events.
   *
   * @param missingTypes the name and digest of each flow type whose definition the reader lacks
   */
  private record State(
      SqlCursors cursors, List<Map.Entry<String, String>> missingTypes, boolean hasVoids) {
    /** Also reads which outbox positions have the numbers from one to another. */
    static State find(Snapshot view, Fetch request, long first, long last) {
      view.reusePlans();
      Row.Reader<State> reader =
          row ->
              new State(
                  SqlCursors.read(
                      view,
                      row,
                      row.integer("head"),
                      FeedRunTable.parse(row.text("runs"), first, last)),
                  row.optionalText("digests").map(text -> missing(text, request)).orElse(List.of()),
                  row.flag("has_voids"));
      return view.one(STATE, reader, first, last);
    }

    private static List<Map.Entry<String, String>> missing(String digests, Fetch request) {
      return Stream.of(digests.split(",", -1))
          .sorted()
          .map(pair -> pair.split(" ", 2))
          .filter(
              pair -> request.filter().matches(pair[0]) && !request.definitions().contains(pair[1]))
          .map(pair -> Map.entry(pair[0], pair[1]))
          .toList();
    }

    Located at(ReaderPosition position, Fetch request, String cursor) {
      boolean isIdle =
          request.flows().isEmpty()
              && missingTypes.isEmpty()
              && cursors.isAtHead(position, request.filter());
      return new Located(position, isIdle ? Optional.of(FeedPage.empty(cursor)) : Optional.empty());
    }
  }

  Located locate(Fetch request) {
    long furthest = SqlCursors.furthest(request.cursor());
    return database.poll(
        view -> {
          var state = State.find(view, request, furthest, furthest);
          var position = state.cursors.locate(request.caller().name(), request.cursor());
          return state.at(position, request, request.cursor());
        },
        ignored -> false);
  }

  /**
   * Reads the next events, or those of the request's flows. Events follow only once the reader has
   * every definition, because it could not apply them.
   */
  Read read(Fetch request, ReaderPosition from, ReaderRow row, Reader.Contact contact) {
    long after = contact.fetched();
    return database.read(view -> {
      var state = State.find(view, request, after, after + request.limit());
      var cursors = state.cursors;
      var events =
          new SqlFeedEvents(view, request, row.name(), contact.pastTypes(), state.hasVoids);
      FeedRunTable.require(view, from.anchor(), cursors.slots());
      var definitions = definitions(view, state.missingTypes);
      long last = after;
      if (definitions.size() == state.missingTypes.size()) {
        request.flows().forEach((flow, seq) -> events.addFlow(flow, seq, after));
        if (request.flows().isEmpty()) {
          last =
              events.addAfter(
                  after, FeedRunTable.following(view, after, request.limit(), cursors.slots()));
        }
      }
      var next = cursors.next(from, row, last, request.filter());
      var page =
          new FeedPage(
              cursors.text(next),
              Math.max(0, cursors.head() - last),
              cursors.hasForgotten(from, row.reader()),
              definitions,
              events.entries(),
              events.erasures(),
              events.ends(),
              cursors.conflictTimes());
      return new Read(page, state.at(next, request, page.cursor()));
    });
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
