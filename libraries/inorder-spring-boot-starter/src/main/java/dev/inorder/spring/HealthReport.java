package dev.inorder.spring;

import dev.inorder.spring.internal.NodeHealth;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.beans.factory.ObjectProvider;

/**
 * What the health indicator shows. It is down while a subscription cannot take events or the
 * embedded node is not ready. Another service's outage is only a detail.
 */
record HealthReport(boolean isUp, Map<String, String> details) {
  /** The node's keys have a space, so that no subscription can have them. */
  static HealthReport of(HandlerWorkers workers, ObjectProvider<NodeHealth> nodes) {
    var details = new TreeMap<>(workers.states());
    var node = Optional.ofNullable(nodes.getIfAvailable()).filter(NodeHealth::isInUse);
    node.ifPresent(own -> details.put("embedded node", own.fault().orElse(HandlerWorkers.RUNNING)));
    boolean isUp = details.values().stream().allMatch(HandlerWorkers.RUNNING::equals);
    // An operator pauses on purpose, so the status stays up.
    node.filter(ignored -> HandlerWorkers.RUNNING.equals(details.get("embedded node")))
        .map(NodeHealth::pausedSubscriptions)
        .ifPresent(
            all -> all.forEach(name -> details.replace(name, HandlerWorkers.RUNNING, "paused")));
    node.flatMap(NodeHealth::version).ifPresent(version -> details.put("node version", version));
    node.map(NodeHealth::failingUpstreams)
        .ifPresent(all -> all.forEach((name, cause) -> details.put("upstream " + name, cause)));
    // Each of these may have a separate node.
    node.map(NodeHealth::unreadDatabases)
        .filter(all -> !all.isEmpty())
        .ifPresent(all -> details.put("unread databases", String.join(", ", all)));
    return new HealthReport(isUp, details);
  }
}
