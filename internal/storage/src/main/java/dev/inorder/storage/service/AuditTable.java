package dev.inorder.storage.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.kit.database.Sha256;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;

/**
 * The table {@code audit}, which a service may have: everything that was done by hand, each entry
 * with a digest over itself and all before it. Who changes or removes one has to write all later
 * ones anew.
 */
public final class AuditTable {
  private static final String LAST =
      "SELECT position, digest FROM audit ORDER BY position DESC LIMIT 1";
  private static final String ADD = "INSERT INTO audit (position, entry, digest) VALUES (?, ?, ?)";

  private static final String ENTRY = "SELECT entry FROM audit WHERE position = ?";
  private static final String OF_ACT =
      "SELECT entry FROM audit WHERE entry LIKE ? ORDER BY position";

  private static final ObjectMapper JSON = new ObjectMapper();

  private AuditTable() {}

  /** What is done, to what, by whom and why; the last two are empty where nobody says so. */
  public record Entry(String act, String subject, String actor, String reason) {}

  private record Link(long position, String digest) {}

  /** Adds an entry, in the transaction that does what it says, and returns its position. */
  public static long add(Transaction tx, Instant at, Entry act) {
    var entry =
        JsonNodeFactory.instance.objectNode().put("at", at.toString()).setAll(json(act)).toString();
    var last = tx.find(LAST, row -> new Link(row.integer(1), row.text(2))).orElse(new Link(0, ""));
    // Of two who add at once the later one finds its place taken, and runs again.
    tx.changeOne(ADD, last.position() + 1, entry, chained(last.digest(), entry));
    return last.position() + 1;
  }

  /** Whether this entry was added at a position. */
  public static boolean has(Snapshot view, long position, Entry act) {
    var members = json(act).toString().substring(1);
    return view.find(ENTRY, row -> row.text(1), position)
        .filter(entry -> entry.endsWith(members))
        .isPresent();
  }

  /** The subjects of one act's entries, oldest first. It reads the whole table. */
  public static List<String> subjects(Snapshot view, String act) {
    return view.list(OF_ACT, row -> subject(row.text(1)), "%\"act\":\"" + act + "\"%");
  }

  private static String subject(String entry) {
    try {
      return JSON.readTree(entry).path("subject").asText();
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ObjectNode json(Entry act) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("act", act.act())
        .put("subject", act.subject())
        .put("actor", act.actor())
        .put("reason", act.reason());
  }

  /** The digest of an entry: in hexadecimal, of the one before it and the entry's text. */
  public static String chained(String before, String entry) {
    return Sha256.of(before + entry);
  }
}
