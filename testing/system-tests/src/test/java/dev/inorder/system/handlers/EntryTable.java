package dev.inorder.system.handlers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.client.ReceivedEvent;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * An application's table {@code entry}. Each row is booked together with the event that it stands
 * for.
 */
public final class EntryTable {
  /** The subscription whose workers book the saga's next entry. */
  public static final String SAGA = "saga";

  /** Also creates the schema {@code app}. */
  public static final String CREATE =
      """
      GRANT USAGE ON SCHEMA outbox TO app;
      GRANT EXECUTE ON FUNCTION outbox.append TO app;
      CREATE SCHEMA app AUTHORIZATION app;
      SET ROLE app;
      CREATE TABLE app.account (id text PRIMARY KEY, entries bigint NOT NULL);
      CREATE TABLE app.entry (account text, number bigint, event_id text, kind text, version integer, payload text)\
      """;

  /** Text is sent as bytes, because the driver sends UTF-8 whatever the client encoding is. */
  private static final String BOOK =
      """
      WITH account AS (
        INSERT INTO app.account VALUES (convert_from(?, 'UTF8'), 1)
        ON CONFLICT (id) DO UPDATE SET entries = account.entries + 1 RETURNING id, entries
      ), entry AS (
        INSERT INTO app.entry SELECT id, entries, nullif(?, ''), ?, ?, convert_from(?, 'UTF8') FROM account RETURNING *
      ) SELECT outbox.append(account, kind, payload::PAYLOAD_TYPE, event_id, CASE WHEN ? THEN number - 1 END, version) FROM entry\
      """;

  /** Only an ID that {@code append} generated comes from Inorder's tables. */
  public static final String EVENTS =
      """
      SELECT format('{"event_id":%s,"flow_id":%s,"seq":%s,"kind":"%s","schema":%s,"payload":%s}',
        to_json(coalesce(event_id, (SELECT event_id FROM outbox.outbox WHERE flow_id = account AND seq = number), 'missing')),
        to_json(account), number, kind, version, payload)
      FROM app.entry ORDER BY account, number\
      """;

  private EntryTable() {}

  /** With an empty event ID, {@code append} generates one. */
  public record Entry(String account, String eventId, String kind, int version, String payload) {}

  /** How {@code append} is called. */
  public record Call(String payloadType, boolean expectsSeq) {}

  public static void book(Connection connection, Entry entry, Call call) throws SQLException {
    Jdbc.run(
        connection,
        BOOK.replace("PAYLOAD_TYPE", call.payloadType),
        entry.account.getBytes(UTF_8),
        entry.eventId,
        entry.kind,
        entry.version,
        entry.payload.getBytes(UTF_8),
        call.expectsSeq);
  }

  /**
   * A posting is charged, a note gets a receipt, and a charge is shipped. The IDs derive from the
   * handled event, so handling it again after a restore appends nothing new.
   */
  static void bookNext(Connection connection, ReceivedEvent event) throws SQLException {
    var type =
        event.kind().startsWith("charge.")
            ? "parcel"
            : event.kind().endsWith(".noted") ? "receipt" : "charge";
    var account = type + ":" + event.flowId();
    var entry = new Entry(account, account + "@" + event.seq(), type + ".made", 1, event.payload());
    book(connection, entry, new Call("text", /* expectsSeq= */ false));
  }
}
