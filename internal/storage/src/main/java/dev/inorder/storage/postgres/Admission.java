package dev.inorder.storage.postgres;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Divides a pool's connections among its schemas. A free connection goes to the schema that holds
 * the fewest. Up to a third of them are reserved for schemas that hold none, so that one whose
 * statements hang cannot take them all.
 */
final class Admission {
  private final int capacity;
  private final List<Tenant> tenants = new ArrayList<>();
  private int used;
  private long tickets;

  private record Waiter(long ticket, CountDownLatch admitted) {}

  Admission(int capacity) {
    this.capacity = capacity;
  }

  synchronized Tenant join() {
    var tenant = new Tenant();
    tenants.add(tenant);
    return tenant;
  }

  /** One schema. Its requests are admitted in order. */
  final class Tenant {
    private final Deque<Waiter> queue = new ArrayDeque<>();
    private int held;

    /** Whether it was admitted in time. If so, {@link #release} must follow. */
    boolean acquire(long nanos) {
      var waiter = enqueue(this);
      try {
        if (waiter.admitted.getCount() == 0 || waiter.admitted.await(nanos, TimeUnit.NANOSECONDS)) {
          return true;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      synchronized (Admission.this) {
        return !queue.remove(waiter);
      }
    }

    void release() {
      synchronized (Admission.this) {
        held--;
        used--;
        admit();
      }
    }

    int waiting() {
      synchronized (Admission.this) {
        return queue.size();
      }
    }

    void leave() {
      synchronized (Admission.this) {
        tenants.remove(this);
        admit();
      }
    }
  }

  private synchronized Waiter enqueue(Tenant tenant) {
    var waiter = new Waiter(tickets++, new CountDownLatch(1));
    tenant.queue.add(waiter);
    admit();
    return waiter;
  }

  private void admit() {
    for (var next = next(); next.isPresent(); next = next()) {
      next.get().held++;
      used++;
      next.get().queue.remove().admitted.countDown();
    }
  }

  private Optional<Tenant> next() {
    return tenants.stream()
        .filter(tenant -> !tenant.queue.isEmpty())
        .min(
            Comparator.<Tenant>comparingInt(tenant -> tenant.held)
                .thenComparingLong(tenant -> tenant.queue.element().ticket))
        .filter(tenant -> capacity - used > (tenant.held == 0 ? 0 : reserved()));
  }

  private long reserved() {
    long idle = tenants.stream().filter(tenant -> tenant.held == 0).count();
    return Math.min(idle, Math.max(1, capacity / 3));
  }
}
