package dev.inorder.kit.http;

import dev.inorder.kit.service.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Refuses a {@code Host} that a stranger's DNS could point at this service. A browser would take
 * that stranger's page for the service's own, and let it read every response.
 */
final class AllowedHosts implements Consumer<Request> {
  private static final Pattern ENTRY = Pattern.compile("(\\*\\.)?[a-z0-9_-]+(\\.[a-z0-9_-]+)*");

  /** Nobody can register these. */
  private static final List<String> RESERVED = List.of("localhost", "*.localhost", "*.internal");

  private static final List<String> CLUSTER = List.of("*.svc", "*.svc.cluster.local");

  private final List<String> names = new ArrayList<>(RESERVED);
  private final Reach reach;
  private final String setting;

  /** Who can connect to the port. */
  enum Reach {
    LOOPBACK,
    /** Other containers use its service's name, which has no dot or is the cluster's. */
    NETWORK
  }

  /** Allows the listed names, the one that the port is bound to, and those of no public DNS. */
  AllowedHosts(Settings settings, String service, String bound, Reach reach) {
    var variable = service + "_ALLOWED_HOSTS";
    this.reach = reach;
    setting = settings.get(variable, "").name();
    names.add(bound.toLowerCase(Locale.ROOT));
    names.addAll(reach == Reach.NETWORK ? CLUSTER : List.of());
    names.addAll(
        settings.list(
            variable,
            "host names without a port, such as orders.example or *.example",
            entry -> Optional.of(entry.toLowerCase(Locale.ROOT)).filter(ENTRY.asMatchPredicate())));
  }

  @Override
  public void accept(Request request) {
    // Only HTTP/1.0 may omit the header, and no browser does.
    var name = name(request.header("Host").orElse("localhost"));
    if (!isAddress(name) && !isAllowed(name)) {
      var detail =
          "the host name %s is not allowed without tokens, because of DNS rebinding; add it to %s, set tokens, or use localhost or an IP address"
              .formatted(name, setting);
      throw new RequestRejected(ProblemCode.FORBIDDEN.problem(detail));
    }
  }

  private boolean isAllowed(String name) {
    return (reach == Reach.NETWORK && !name.contains("."))
        || names.stream()
            .anyMatch(each ->
                each.startsWith("*") ? name.endsWith(each.substring(1)) : name.equals(each));
  }

  /** A final dot is removed, unless it makes a top-level domain of a name. */
  private static String name(String header) {
    int port = header.lastIndexOf(':');
    var name = port > header.indexOf(']') ? header.substring(0, port) : header;
    boolean hasFinalDot = name.endsWith(".") && name.indexOf('.') < name.length() - 1;
    return name.substring(0, name.length() - (hasFinalDot ? 1 : 0)).toLowerCase(Locale.ROOT);
  }

  /** A browser never looks up a name that is only numbers. */
  private static boolean isAddress(String name) {
    return name.startsWith("[") || name.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
  }
}
