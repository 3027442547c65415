package dev.inorder.kit.http.server;

import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A request that matches no route, and whose response is discarded. */
final class WarmUpCall implements HttpCall {
  @Override
  public String method() {
    return "OPTIONS";
  }

  @Override
  public String path() {
    return "/";
  }

  @Override
  public String query() {
    return "";
  }

  @Override
  public Optional<String> header(String name) {
    return Optional.empty();
  }

  @Override
  public String address() {
    return "";
  }

  @Override
  public boolean isTrusted() {
    return false;
  }

  @Override
  public long contentLength() {
    return 0;
  }

  @Override
  public int read(byte[] buffer, Duration timeout) {
    return -1;
  }

  @Override
  public void endReading() {}

  @Override
  public boolean dropRest() {
    return true;
  }

  @Override
  public OutputStream respond(int status, Map<String, String> headers) {
    return OutputStream.nullOutputStream();
  }
}
