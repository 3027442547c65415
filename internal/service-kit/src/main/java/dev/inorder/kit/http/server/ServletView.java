package dev.inorder.kit.http.server;

import io.javalin.http.HandlerType;
import io.javalin.http.Header;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * What Javalin sees of a request: enough to route it, and nothing that it would misread. An
 * application's own servlet request is of another class loader, so Javalin cannot be given that.
 */
final class ServletView extends HttpServletRequestWrapper {
  /** The attribute that holds the request's {@link Exchange}. */
  static final String EXCHANGE = "inorder.exchange";

  /** Javalin sets defaults on a response, but the exchange sends the real one through its call. */
  static final HttpServletResponse NO_RESPONSE = stub(HttpServletResponse.class);

  private static final HttpServletRequest NO_REQUEST = stub(HttpServletRequest.class);

  private final Exchange exchange;

  ServletView(Exchange exchange) {
    this(NO_REQUEST, exchange);
  }

  ServletView(HttpServletRequest request, Exchange exchange) {
    super(request);
    this.exchange = exchange;
  }

  /** Javalin would run a hook as the handler of a request whose method is BEFORE or AFTER. */
  @Override
  public String getMethod() {
    var method = exchange.call().method();
    return HandlerType.findOrDefault(method).isHttpMethod() ? method : "UNKNOWN";
  }

  /**
   * Javalin decodes path parameters before any hook can refuse a malformed one. With the percent
   * signs escaped, it passes them on as they were sent.
   */
  @Override
  public String getRequestURI() {
    return exchange.call().path().replace("%", "%25");
  }

  /** Javalin would take the override header for the request's method. */
  @Override
  public @Nullable String getHeader(String name) {
    return name.equalsIgnoreCase(Header.X_HTTP_METHOD_OVERRIDE)
        ? null
        : exchange.call().header(name).orElse(null);
  }

  @Override
  public @Nullable Object getAttribute(String name) {
    return name.equals(EXCHANGE) ? exchange : null;
  }

  @Override
  public String getContextPath() {
    return "";
  }

  @Override
  public boolean isAsyncStarted() {
    return false;
  }

  private static <T> T stub(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "setStatus", "setContentType" -> null;
                  case "getStatus" -> HttpServletResponse.SC_OK;
                  default -> throw new UnsupportedOperationException(method.toString());
                }));
  }
}
