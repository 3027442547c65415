package dev.inorder.peer;

import dev.inorder.kit.proxy.ForwardProxy;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import okhttp3.OkHttpClient;
import okhttp3.Request;

/**
 * Sends an OkHttp client's requests through a proxy, and says what the proxy has to do with a
 * failure. HTTPS goes through a tunnel, so TLS is verified against the target.
 */
public record ProxyRoute(ForwardProxy proxy) {
  private static final int LOGIN_REQUIRED = 407;

  private static final Pattern NO_TUNNEL =
      Pattern.compile("Unexpected response code for CONNECT: (\\d{3})");
  private static final String LOGIN_FAILED = "Failed to authenticate with proxy";

  public OkHttpClient.Builder configure(OkHttpClient.Builder client) {
    return client
        .proxy(proxy.address())
        // OkHttp asks before each CONNECT, and after any 407, even one from inside the tunnel.
        .proxyAuthenticator((ignored, response) ->
            response.request().method().equals("CONNECT")
                    && response.request().header("Proxy-Authorization") == null
                    && proxy.login().isPresent()
                ? authorized(response.request())
                : null)
        .addInterceptor(chain ->
            chain.proceed(
                chain.request().isHttps() ? chain.request() : authorized(chain.request())));
  }

  /** Whether a response may be the proxy's own. One from inside a tunnel never is. */
  public boolean mayHaveSent(okhttp3.Response response) {
    return !response.request().isHttps() && ForwardProxy.isOwnStatus(response.code());
  }

  /** Whether only the proxy can have sent a response. */
  public boolean hasSent(okhttp3.Response response) {
    return mayHaveSent(response) && response.code() == LOGIN_REQUIRED;
  }

  /** The message of an {@link IOException}, with the proxy's part in it. */
  public String explain(String message) {
    var tunnel = NO_TUNNEL.matcher(message);
    var status =
        tunnel.matches()
            ? Optional.of(Integer.parseInt(tunnel.group(1)))
            : Optional.of(LOGIN_REQUIRED).filter(ignored -> message.equals(LOGIN_FAILED));
    return status.map(proxy::refusal).orElse("through " + proxy + ": " + message);
  }

  private Request authorized(Request request) {
    return proxy
        .authorization()
        .map(value -> request.newBuilder().header("Proxy-Authorization", value).build())
        .orElse(request);
  }
}
