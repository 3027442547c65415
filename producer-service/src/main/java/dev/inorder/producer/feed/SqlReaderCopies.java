package dev.inorder.producer.feed;

import dev.inorder.event.Signature;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.service.SteadyClock.Elapsed;
import dev.inorder.producer.feed.FeedStore.ReaderPosition;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.ReaderInstance;
import dev.inorder.producer.store.ReaderTable;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Gives each copy of a reader's database a row of its own, so that no copy's progress releases
 * events that another lacks (decision 0049).
 *
 * <p>A new copy takes the reader's name, because it is usually a restore. The older one takes the
 * name back if it returns.
 */
record SqlReaderCopies(Transaction tx, String name, Instant now) {
  static final int LIMIT = 10;

  /** Any copy takes the name from one that has been silent this long. */
  private static final Duration TAKEOVER = Duration.ofMinutes(1);

  private static final Signature EXPIRY =
      new Signature("producer", "this copy of the reader has not returned");

  /**
   * The row of a database that was admitted. A fetch of release 0.3 does not say which it is from.
   */
  Optional<Reader> find(Optional<ReaderInstance> caller) {
    return current(caller).stream()
        .filter(each -> caller.isEmpty() || isOf(each, caller))
        .findFirst();
  }

  private static boolean isOf(Reader row, Optional<ReaderInstance> caller) {
    return caller.filter(row::isAt).isPresent();
  }

  /** The reader, followed by those other copies that have not expired. */
  private List<Reader> current(Optional<ReaderInstance> caller) {
    var all = ReaderTable.withCopies(tx, name);
    if (all.size() < 2) {
      return all;
    }
    if (isSilent(all.getFirst())) {
      // The producer may have been unreachable for the copies too.
      ReaderTable.holdCopies(tx, name, now);
    }
    var silent = ReaderTable.silentCopies(tx, name, now, Reader.RETURN_PERIOD);
    var expired =
        all.stream().filter(copy -> silent.contains(copy.name()) && !isOf(copy, caller)).toList();
    expired.forEach(copy -> ReaderTable.delete(tx, copy.name(), EXPIRY, now));
    return all.stream().filter(each -> !expired.contains(each)).toList();
  }

  /** Returns the row of a database that fetches; empty if the reader has too many. */
  Optional<Reader> admit(ReaderInstance instance, Optional<String> url, ReaderPosition place) {
    var all = current(Optional.of(instance));
    if (all.isEmpty() || !all.getFirst().name().equals(name)) {
      throw new StorageUnavailable("the reader was deleted during the request");
    }
    var named = all.getFirst();

    var own = all.stream().filter(each -> each.isAt(instance)).findFirst();
    if (own.isPresent()) {
      if (!own.get().hasAdmitted(instance)) {
        ReaderTable.assign(tx, own.get().name(), instance, own.get().since(), url);
      }
      boolean isPreferred = own.get().since().isBefore(named.since()) || isSilent(named);
      return isPreferred && !own.get().equals(named)
          ? promote(own.get().name())
          : ReaderTable.find(tx, own.get().name());
    }

    // A row without an instance is adopted even if it is ahead, as a released replica can be.
    var replaced =
        all.stream()
            .filter(each ->
                each.copy()
                    .map(copy -> instance.replaces(copy.instance(), place.isBehind(each)))
                    .orElse(true))
            .findFirst();
    if (replaced.isPresent()) {
      var earlier = replaced.get();
      ReaderTable.assign(tx, earlier.name(), instance, earlier.since(), url);
      return ReaderTable.find(tx, earlier.name());
    }
    if (all.size() >= LIMIT) {
      return Optional.empty();
    }
    var added = unusedName();
    ReaderTable.duplicate(tx, name, added);
    ReaderTable.assign(tx, added, instance, now, url);
    // An original that returns after a drill must not compare itself with the restored copy.
    named
        .copy()
        .filter(copy -> copy.instance().incarnation().equals(instance.incarnation()))
        .ifPresent(copy -> ReaderTable.setBookmark(tx, added, copy.bookmark()));
    return promote(added);
  }

  private Optional<Reader> promote(String copy) {
    var displaced = unusedName();
    ReaderTable.rename(tx, name, displaced);
    ReaderTable.rename(tx, copy, name);
    ReaderTable.holdCopies(tx, name, now);
    AuditTable.add(
        tx,
        now,
        new AuditTable.Entry(
            "displace_reader",
            "reader " + displaced,
            "producer",
            "another copy of its database took its name"));
    return ReaderTable.find(tx, name);
  }

  private String unusedName() {
    return name + "~" + UUID.randomUUID().toString().substring(0, 8);
  }

  private boolean isSilent(Reader reader) {
    return Elapsed.exceeds(TAKEOVER, reader.progress().seenAt(), now);
  }
}
