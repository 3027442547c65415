package dev.inorder.kit.http.server;

import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import java.util.Optional;
import java.util.regex.Pattern;

/** Keeps the pages of other sites, open in a browser that reaches us, from doing anything here. */
final class OtherSites {
  private OtherSites() {}

  /** What no foreign name can be made to lead to: this machine's own, and addresses. */
  private static final Pattern OWN_HOST =
      Pattern.compile("(localhost|[0-9.]+|\\[[0-9A-Fa-f:.]+])(:[0-9]+)?");

  /**
   * Lets through what comes from a page of ours or from no page at all.
   *
   * @throws RequestRejected if the browser says that another site's page has sent it
   */
  static void refuse(Request request) {
    // Older browsers, and all of them without TLS but on loopback, send the second header alone.
    boolean isOurs =
        request
            .header("Sec-Fetch-Site")
            .map("same-origin"::equals)
            .orElseGet(() -> request.header("Origin").map(of -> isHere(of, request)).orElse(true));
    if (!isOurs) {
      var detail =
          "cross-site request rejected: it came from another site, or from a page on a custom host name;"
              + " use HTTPS, localhost or an IP address";
      throw new RequestRejected(ProblemCode.FORBIDDEN.problem(detail));
    }
  }

  /**
   * A proxy may replace Host. JSON then shows that the page is ours: for another origin a browser
   * sends it only after a CORS preflight, which is never granted.
   */
  private static boolean isHere(String origin, Request request) {
    var host = origin.replaceFirst("^https?://", "");
    return OWN_HOST.matcher(host).matches()
        && (request.header("Host").equals(Optional.of(host)) || request.isProxiedJson());
  }
}
