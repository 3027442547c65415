package dev.inorder.kit.http.server;

import dev.inorder.kit.http.PathSuggestions;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Gives what the server itself refuses, before any route sees it, the shape of every problem, and
 * ends the connection where it may not be understood.
 */
final class JettyErrors extends ErrorHandler {
  private static final int HTTP_VERSION_NOT_SUPPORTED = 505;

  @Override
  public boolean errorPageForMethod(String method) {
    return true;
  }

  @Override
  protected void generateResponse(
      Request request,
      Response response,
      int status,
      @Nullable String message,
      @Nullable Throwable cause,
      Callback callback)
      throws IOException {
    var answer = problem(status, message == null ? "" : message).answer();
    response.setStatus(answer.status());
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, answer.type());
    answer.headers().forEach(response.getHeaders()::put);
    if (status != ProblemCode.TOO_MANY_REQUESTS.status()) {
      // Who is not understood here may not be understood there either.
      response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
    }
    response.write(true, ByteBuffer.wrap(answer.body()), callback);
  }

  private static Problem problem(int status, String message) {
    var detail = detail(status, message);
    for (var code : ProblemCode.values()) {
      if (code.status() == status && code != ProblemCode.INVALID_REQUEST) {
        return code.problem(detail);
      }
    }
    if (status == HTTP_VERSION_NOT_SUPPORTED) {
      // A 5xx would say that the same may succeed later.
      return Problem.ofWhole(detail);
    }
    var like = status >= 500 ? ProblemCode.INTERNAL.problem(detail) : Problem.ofWhole(detail);
    return new Problem(status, like.code(), like.title(), detail, like.members());
  }

  private static String detail(int status, String message) {
    return switch (status) {
      case 404 -> PathSuggestions.NO_ROUTE + PathSuggestions.SEE_INDEX;

      case 503 -> "the service is stopping";
      default -> message.isEmpty() ? "the server rejected the request" : message;
    };
  }
}
