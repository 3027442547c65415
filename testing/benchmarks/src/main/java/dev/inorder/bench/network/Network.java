package dev.inorder.bench.network;

import dev.inorder.bench.harness.Session;
import dev.inorder.bench.postgres.Cluster;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.launcher.stack.TempFolder;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The nodes of one measurement, each with a database of its own on one server. */
final class Network implements AutoCloseable {
  /** The nodes' role, which tells their connections and statements from the benchmark's. */
  static final String ROLE = "node";

  private final Path checkout;
  private final double scale;
  private final PrintStream out;
  private final TempFolder folder;
  private final Cluster cluster = new Cluster("shared_preload_libraries=pg_stat_statements");
  private final Session statistics = new Session(cluster.create("statistics"));
  private final List<Member> members = new CopyOnWriteArrayList<>();
  private boolean isClosed;

  Network(Path checkout, double scale, PrintStream out) throws IOException {
    this.checkout = checkout;
    this.scale = scale;
    this.out = out;
    this.folder = TempFolder.make("bench", System.err);
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::close));
    statistics.execute("CREATE EXTENSION pg_stat_statements; CREATE ROLE %s LOGIN".formatted(ROLE));
  }

  PrintStream out() {
    return out;
  }

  Cluster cluster() {
    return cluster;
  }

  /** A session that sees {@code pg_stat_statements}, and is itself in no node's database. */
  Session statistics() {
    return statistics;
  }

  /** A size of the full run at this scale, but no less than a minimum. */
  int scaled(int full, int least) {
    return Math.max(least, (int) (full * scale));
  }

  /** Prepares a node and its database. */
  Member add(String name) {
    var url = cluster.create(name);
    statistics.execute("ALTER DATABASE %s OWNER TO %s".formatted(name, ROLE));
    var member = new Member(name, url, Surroundings.closed(checkout, folder.path().resolve(name)));
    members.add(member);
    return member;
  }

  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      members.forEach(Member::close);
      statistics.close();
      cluster.close();
      folder.close();
    }
  }
}
