package dev.inorder.bench.harness;

import dev.inorder.launcher.client.Service;
import java.util.List;
import java.util.stream.Stream;

/** The JDBC URLs of one contender's PostgreSQL databases. */
public record Databases(String producer, List<String> consumers) {
  public Databases(String producer, String consumer) {
    this(producer, List.of(consumer));
  }

  /** The first consumer's. */
  public String consumer() {
    return consumers.getFirst();
  }

  public List<String> all() {
    return Stream.concat(Stream.of(producer), consumers.stream()).toList();
  }

  String url(Service service) {
    return service == Service.PRODUCER ? producer : consumer();
  }

  public void executeInAll(String sql) {
    for (var url : all()) {
      try (var session = new Session(url)) {
        session.execute(sql);
      }
    }
  }

  public boolean hasOpenTransaction() {
    try (var session = new Session(producer)) {
      return session.number(
              """
              SELECT count(*) FROM pg_stat_activity
              WHERE datname IN ('%s') AND pid <> pg_backend_pid()
                AND backend_type = 'client backend' AND xact_start IS NOT NULL
              """
                  .formatted(String.join("', '", all().stream().map(Databases::name).toList())))
          > 0;
    }
  }

  private static String name(String url) {
    return url.substring(url.lastIndexOf('/') + 1, url.indexOf('?'));
  }
}
