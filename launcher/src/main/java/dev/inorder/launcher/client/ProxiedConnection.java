package dev.inorder.launcher.client;

import dev.inorder.kit.proxy.ForwardProxy;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.URL;
import org.jspecify.annotations.Nullable;

/** Opens a connection of the JDK's plain client through a proxy. */
final class ProxiedConnection {
  private ProxiedConnection() {}

  static HttpURLConnection open(URL url, ForwardProxy proxy) throws IOException {
    var connection = (HttpURLConnection) url.openConnection(proxy.address());
    if (url.getProtocol().equals("https")) {
      proxy.login().map(TunnelLogin::new).ifPresent(connection::setAuthenticator);
    } else {
      proxy
          .authorization()
          .ifPresent(value -> connection.setRequestProperty("Proxy-Authorization", value));
    }
    return connection;
  }

  /** Responds once, because the JDK would repeat a wrong password until the account is locked. */
  private static final class TunnelLogin extends Authenticator {
    private final ForwardProxy.Login login;
    private boolean isUsed;

    TunnelLogin(ForwardProxy.Login login) {
      this.login = login;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      if (isUsed || getRequestorType() != RequestorType.PROXY) {
        return null;
      }
      isUsed = true;
      return new PasswordAuthentication(login.user(), login.password().toCharArray());
    }
  }
}
