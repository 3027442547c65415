package dev.inorder.kit.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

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
}
