package dev.inorder.consumer.subscription.activity;

import dev.inorder.consumer.subscription.definition.Subscription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The leases of a consumer that has its database to itself. They do not expire. */
public final class LocalSenderLeases implements SenderLeases {
  private final Map<Long, Report> reports = new ConcurrentHashMap<>();

  private record Report(Optional<Subscription.Condition> seenPause, int inFlight) {}

  @Override
  public boolean take(Subscription subscription, int inFlight) {
    reports.put(subscription.id(), new Report(subscription.pause(), inFlight));
    return true;
  }

  @Override
  public void release(Subscription subscription) {
    reports.remove(subscription.id());
  }

  @Override
  public List<Activity> activity(Subscription paused) {
    var report = reports.get(paused.id());
    if (report == null) {
      return List.of();
    }
    if (!report.seenPause.equals(paused.pause())) {
      return List.of(new Activity.UninformedSender());
    }
    return report.inFlight == 0 ? List.of() : List.of(new Activity.InFlight(report.inFlight));
  }
}
