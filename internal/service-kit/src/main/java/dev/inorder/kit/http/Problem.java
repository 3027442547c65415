package dev.inorder.kit.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;

/**
 * The one shape of an answer that is not what was asked for: a problem document (RFC 9457) whose
 * {@code code} is a word of the protocol.
 *
 * @param members what else the document says
 */
public record Problem(int status, String code, String title, String detail, ObjectNode members) {
  private static final int SERVICE_UNAVAILABLE = 503;

  public Problem(int status, String code, String title, String detail) {
    this(status, code, title, detail, JsonNodeFactory.instance.objectNode());
  }

  /** The problem of a request that is wrong as a whole, with no place to point at. */
  public static Problem ofWhole(String detail) {
    return ProblemCode.INVALID_REQUEST.problem(detail).at(List.of(new At("", detail)));
  }

  /** One thing wrong with a request: where, as a JSON pointer, and what. */
  public record At(String pointer, String detail) {}

  /** The same problem with the list of what is wrong, each at its place. */
  public Problem at(List<At> errors) {
    var extended = members.deepCopy();
    var list = extended.putArray("errors");
    for (var error : errors) {
      list.addObject().put("pointer", error.pointer()).put("detail", error.detail());
    }
    return new Problem(status, code, title, detail, extended);
  }

  /** The document, which can also stand inside another one. */
  public ObjectNode document() {
    var document = JsonNodeFactory.instance.objectNode();
    document.put("type", "about:blank").put("title", title).put("status", status);
    return document.put("detail", detail).put("code", code).setAll(members);
  }

  public Response answer() {
    var answer = Response.json(status, document()).withType("application/problem+json");
    if (status == ProblemCode.UNAUTHORIZED.status()) {
      return answer.with("WWW-Authenticate", Guard.CHALLENGE);
    }
    boolean mayWorkLater =
        status == SERVICE_UNAVAILABLE || status == ProblemCode.TOO_MANY_REQUESTS.status();
    return mayWorkLater ? answer.with("Retry-After", "1") : answer;
  }

  /** The codes of problems that are no outcome of a request but of its form or of the service. */
  public enum ProblemCode {
    INVALID_REQUEST(400, "Invalid request"),
    UNAUTHORIZED(401, "Authentication required"),
    FORBIDDEN(403, "Permission denied"),
    NOT_FOUND(404, "Not found"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    REQUEST_TIMEOUT(408, "Request timeout"),
    PAYLOAD_TOO_LARGE(413, "Request too large"),
    UNSUPPORTED_MEDIA_TYPE(415, "Unsupported media type"),
    TOO_MANY_REQUESTS(429, "Too many requests"),
    INTERNAL(500, "Internal error"),
    STORAGE_UNAVAILABLE(503, "Storage unavailable"),
    COMMIT_UNKNOWN(503, "Commit outcome unknown");

    private final int status;
    private final String title;

    ProblemCode(int status, String title) {
      this.status = status;
      this.title = title;
    }

    public Problem problem(String detail) {
      return new Problem(status, code(), title, detail);
    }

    public int status() {
      return status;
    }

    String code() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Ends the handling of a request at once with a problem. */
  public static final class Refused extends RuntimeException {
    private final transient Problem problem;

    public Refused(Problem problem) {
      super(problem.detail());
      this.problem = problem;
    }

    public Problem problem() {
      return problem;
    }
  }
}
