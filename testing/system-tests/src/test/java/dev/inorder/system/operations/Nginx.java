package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.FreePort;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.Needed;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An nginx process in front of services. */
public final class Nginx implements AutoCloseable {
  private static final String PROGRAM =
      Files.exists(Path.of("/usr/sbin/nginx")) ? "/usr/sbin/nginx" : "nginx";

  private final int port = FreePort.find();
  private final Process process;

  public static final class Installed extends Needed {
    Installed() {
      super("nginx");
    }

    @Override
    protected boolean isThere() {
      return succeeds(PROGRAM, "-v");
    }
  }

  /** A plain proxy_pass to one service. */
  Nginx(Path parent, Client service, String directives) throws IOException {
    this(
        parent,
        "%s location / { proxy_pass http://%s; }"
            .formatted(directives, service.url().getAuthority()));
  }

  public Nginx(Path parent, String directives) throws IOException {
    var folder = Files.createTempDirectory(parent, "nginx");
    Files.writeString(
        folder.resolve("nginx.conf"),
        """
        daemon off; master_process off; pid pid; events {}
        http {
          access_log off;
          client_body_temp_path body; proxy_temp_path proxy;
          fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
          server { listen 127.0.0.1:%d; %s }
        }
        """
            .formatted(port, directives));
    process =
        new ProcessBuilder(PROGRAM, "-p", folder.toString(), "-c", "nginx.conf", "-e", "stderr")
            .redirectError(folder.resolve("log").toFile())
            .start();
    StackTest.await().until(() -> !process.isAlive() || Files.exists(folder.resolve("pid")));
    assertThat(process.isAlive()).as(Files.readString(folder.resolve("log"))).isTrue();
  }

  public String url() {
    return "http://127.0.0.1:" + port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
