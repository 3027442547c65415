package dev.inorder.system;

import dev.inorder.kit.service.Settings;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.api.Served;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/**
 * A stack that runs services in the test's JVM, where their classes are already loaded and
 * compiled. A service needs a process if the test signals it, attaches an agent, reads its log or
 * the bytes of its SQLite files, relies on its heap limit, or gives it TLS or relative paths.
 */
public final class MixedStack extends Stack {
  private final List<Service> processes;

  public MixedStack(Path folder, Service... processes) {
    this(
        Surroundings.closed(StackTest.HOME, folder).forAShortLife(),
        (service, line) -> {},
        processes);
  }

  public MixedStack(
      Surroundings surroundings, BiConsumer<Service, String> log, Service... processes) {
    super(surroundings, log);
    this.processes = List.of(processes);
  }

  @Override
  protected Member launch(Service service, Surroundings in) {
    return processes.contains(service)
        ? super.launch(service, in)
        : new InThisJvm(Served.start(service, new Settings(in.environment())), new AtomicBoolean());
  }

  private record InThisJvm(Served service, AtomicBoolean isClosed) implements Member {
    @Override
    public URI url() {
      return URI.create("http://127.0.0.1:" + service.port());
    }

    @Override
    public boolean isAlive() {
      return !isClosed.get();
    }

    @Override
    public void close() {
      if (!isClosed.getAndSet(true)) {
        service.close();
      }
    }
  }
}
