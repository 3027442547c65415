package dev.inorder.system.handlers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.client.ReceivedEvent;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * An application's table {@code entry}. Each row is booked together with the event that it stands
 * for.
 */
public final class EntryTable {
  /** The subscription whose workers book the saga's next entry. */
  public static final String SAGA = "saga";

  /**
   * Also creates the schema {@code app}. Retention empties the outbox, so a trigger notes the IDs
   * that Inorder generates.
   */
  public static final String CREATE =
      """
      GRANT USAGE ON SCHEMA outbox TO app;
      GRANT EXECUTE ON FUNCTION outbox.append, outbox.erase TO app;
      CREATE SCHEMA app AUTHORIZATION app;
      CREATE FUNCTION app.note_id() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$ BEGIN
        INSERT INTO app.generated_id SELECT flow_id, seq, event_id FROM outbox.outbox WHERE flow_id = NEW.account AND seq = NEW.number;
        RETURN NULL;
      END $$;
      SET ROLE app;
      CREATE TABLE app.account (id text PRIMARY KEY, entries bigint NOT NULL, is_erased boolean NOT NULL DEFAULT false);
      CREATE TABLE app.entry (account text, number bigint, event_id text, kind text, version integer, payload text);
      CREATE TABLE app.generated_id (account text, number bigint, id text, PRIMARY KEY (account, number));
      CREATE TRIGGER note_id AFTER INSERT ON app.entry FOR EACH ROW WHEN (NEW.event_id IS NULL) EXECUTE FUNCTION app.note_id()\
      """;

  /** Text is sent as bytes, because the driver sends UTF-8 whatever the client encoding is. */
  private static final String INSERT =
      """
      WITH account AS (
        INSERT INTO app.account VALUES (convert_from(?, 'UTF8'), 1)
        ON CONFLICT (id) DO UPDATE SET entries = account.entries + 1 RETURNING id, entries
      ), entry AS (
        INSERT INTO app.entry SELECT id, entries, nullif(?, ''), ?, ?, convert_from(?, 'UTF8') FROM account RETURNING *
      )\
      """;

  private static final String BOOK =
      INSERT
          + " SELECT outbox.append(account, kind, payload::PAYLOAD_TYPE, event_id, CASE WHEN ? THEN number - 1 END, version) FROM entry";

  /** An erasure is the account's last entry. An unknown or erased account is left alone. */
  private static final String ERASE =
      """
      WITH account AS (
        UPDATE app.account SET entries = entries + 1, is_erased = true WHERE id = convert_from(?, 'UTF8') AND NOT is_erased
        RETURNING id, entries
      ), entry AS (
        INSERT INTO app.entry SELECT id, entries, NULL, ? || '.@erased', 1, '{}' FROM account RETURNING account
      ) SELECT outbox.erase(account) FROM entry\
      """;

  private static final String SEQ_IS_TAKEN = "IN412";

  public static final String EVENTS =
      """
      SELECT format('{"event_id":%s,"flow_id":%s,"seq":%s,"kind":"%s","schema":%s,"payload":%s}',
        to_json(coalesce(event_id, id, 'missing')),
        to_json(account), number, kind, version, payload)
      FROM app.entry LEFT JOIN app.generated_id USING (account, number) ORDER BY account, number\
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

  /** Books an entry whose event is already committed. */
  public static void note(Connection connection, Entry entry) throws SQLException {
    Jdbc.run(
        connection,
        INSERT + " SELECT number FROM entry",
        entry.account.getBytes(UTF_8),
        entry.eventId,
        entry.kind,
        entry.version,
        entry.payload.getBytes(UTF_8));
  }

  public static void erase(Connection connection, String type, String account) throws SQLException {
    Jdbc.run(connection, ERASE, account.getBytes(UTF_8), type);
  }

  /**
   * A posting is charged, a note gets a receipt, and a charge is shipped. These copy the payload,
   * so an erasure is passed on.
   */
  static void bookNext(Connection connection, ReceivedEvent event) throws SQLException {
    boolean isCharge = event.kind().startsWith("charge.");
    if (event.kind().endsWith(".@erased")) {
      for (var type : isCharge ? List.of("parcel") : List.of("charge", "receipt")) {
        erase(connection, type, type + ":" + event.flowId());
      }
    } else {
      reply(
          connection,
          isCharge ? "parcel" : event.kind().endsWith(".noted") ? "receipt" : "charge",
          event);
    }
  }

  /**
   * Handling an event again after a restore appends nothing new. The reply is recognised by its ID
   * or, once it is deleted, by its seq.
   */
  private static void reply(Connection connection, String type, ReceivedEvent event)
      throws SQLException {
    var account = type + ":" + event.flowId();
    var entry = new Entry(account, account + "@" + event.seq(), type + ".made", 1, event.payload());
    Jdbc.run(connection, "SAVEPOINT reply");
    try {
      book(connection, entry, new Call("text", /* expectsSeq= */ true));
    } catch (SQLException e) {
      if (!SEQ_IS_TAKEN.equals(e.getSQLState())) {
        throw e;
      }
      Jdbc.run(connection, "ROLLBACK TO reply");
      note(connection, entry);
    }
  }
}
