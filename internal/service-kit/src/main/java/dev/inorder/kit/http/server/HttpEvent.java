package dev.inorder.kit.http.server;

/** What happened to a request; the service turns it into log lines and metrics. */
public sealed interface HttpEvent {
  /** Requests are taken from now on. */
  record Serving(String scheme, String host, int port) implements HttpEvent {}

  /** One address sent more than it may, and the request was refused before any route saw it. */
  record TooMany() implements HttpEvent {}

  record Answered(String method, String route, int status, long nanos) implements HttpEvent {}

  /** The service's own code failed; the client was told only that. */
  record Failed(String method, String route, Throwable cause) implements HttpEvent {}
}
