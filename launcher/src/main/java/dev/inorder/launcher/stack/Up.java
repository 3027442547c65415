package dev.inorder.launcher.stack;

import dev.inorder.kit.service.Setting;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.text.Printable;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs programs until it is told to stop, with one log. */
public final class Up {
  private final Surroundings surroundings;
  private final Set<Service> services;
  private final PrintStream out;
  private final List<RunningService> running = new CopyOnWriteArrayList<>();
  private volatile boolean stopping;

  public Up(Path home, Path folder, Set<Service> services, PrintStream out) {
    var flows = flowsFolder(home, folder);
    this.surroundings =
        Surroundings.open(home, folder)
            .withDefaults(
                Files.isDirectory(flows)
                    ? Map.of("PRODUCER_FLOWS", flows.toString(), "CONSUMER_FLOWS", flows.toString())
                    : Map.of());
    this.services = services;
    this.out = out;
  }

  /** The folder {@code flows} in the working folder if there is one, otherwise the checkout's. */
  public static Path flowsFolder(Path home, Path folder) {
    return (Files.isDirectory(folder.resolve("flows")) ? folder : home).resolve("flows");
  }

  /** Runs until a program ends by itself, and returns 1; or until it is told to stop. */
  public int run() {
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::stop));
    try {
      var addresses = addressesByPort();
      for (var service : services) {
        var started = start(service, addresses);
        var url = started.url();
        keepPid(started);
        addresses.put("RELAY_" + service + "_URL", url.toString());
        if (service == Service.RELAY) {
          out.println("inorder: started; the console is at " + url + "/console/");
        }
      }
    } catch (IllegalStateException e) {
      if (stopping) {
        return 0;
      }
      out.println(Printable.escape("inorder: " + e.getMessage() + "; stopping the other services"));
      return 1;
    }
    var ends = running.stream().map(RunningService::ended).toArray(CompletableFuture[]::new);
    CompletableFuture.anyOf(ends).join();
    if (stopping) {
      return 0;
    }
    running.stream().filter(service -> !service.isAlive()).forEach(this::sayEnd);
    return 1;
  }

  /** Where the relay finds programs that are started elsewhere on this machine. */
  private Map<String, String> addressesByPort() {
    Map<String, String> addresses = new HashMap<>();
    for (var service : List.of(Service.PRODUCER, Service.CONSUMER)) {
      new Settings(surroundings.environment())
          .find(service.prefix() + "PORT")
          .map(Setting::text)
          .ifPresent(
              port -> addresses.put("RELAY_" + service + "_URL", "http://127.0.0.1:" + port));
    }
    return addresses;
  }

  private synchronized RunningService start(Service service, Map<String, String> defaults) {
    if (stopping) {
      throw new IllegalStateException("cannot start the " + service.word() + " during shutdown");
    }
    var in = surroundings.withDefaults(defaults);
    var started = RunningService.start(service, in, line -> say(service, line));
    running.add(started);
    return started;
  }

  /** The relay first, so that it does not meet the others' end. */
  private synchronized void stop() {
    stopping = true;
    running
        .reversed()
        .forEach(service -> {
          service.close();
          forgetPid(service);
        });
  }

  /** So that anybody can end just this one, however rudely. */
  private synchronized void keepPid(RunningService started) {
    var file = pidFile(started.service());
    if (stopping) {
      return;
    }
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, pid(started));
    } catch (IOException e) {
      throw new IllegalStateException("failed to write " + file, e);
    }
  }

  /** Leaves the file of a program that another one of these has started. */
  private void forgetPid(RunningService ended) {
    var file = pidFile(ended.service());
    try {
      if (Files.exists(file) && Files.readString(file).equals(pid(ended))) {
        Files.delete(file);
      }
    } catch (IOException e) {
      out.println(Printable.escape("inorder: failed to delete " + file + ": " + e));
    }
  }

  private static String pid(RunningService service) {
    return service.pid() + "\n";
  }

  private Path pidFile(Service service) {
    return surroundings.folder().resolve("data").resolve(service.word() + ".pid");
  }

  private void sayEnd(RunningService ended) {
    var others = running.size() > 1 ? "; stopping the other services" : "";
    say(ended.service(), "exited with code " + ended.ended().join() + others);
  }

  private void say(Service service, String line) {
    out.println("%-8s | %s".formatted(service.word(), Printable.escape(line)));
  }
}
