package dev.inorder.kit.http;

import java.util.Locale;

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
