package dev.inorder.peers;

import io.debezium.embedded.Connect;
import io.debezium.engine.ChangeEvent;
import io.debezium.engine.DebeziumEngine;
import java.io.IOException;
import java.net.URI;
import java.util.Properties;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Debezium's embedded engine, which reads a plain outbox table from the WAL. The handler gets its
 * records unconverted and in commit order, and commits each batch in one transaction.
 */
final class Debezium {
  private Debezium() {}

  static Peer start() throws IOException {
    var peer = Inorder.withPlainInsert();
    if (!Consumer.URLS.isEmpty()) {
      startEngine(new Consumer(Consumer.URLS.getFirst(), 1));
    }
    return peer;
  }

  private static void startEngine(Consumer consumer) throws IOException {
    var engine =
        DebeziumEngine.create(Connect.class)
            .using(settings())
            .notifying((records, committer) -> {
              consumer.handleAll(records.stream().map(Debezium::step).toList());
              for (var record : records) {
                committer.markProcessed(record);
              }
              committer.markBatchFinished();
            })
            .build();
    Thread.ofPlatform().name("debezium").start(engine);
  }

  private static Step step(ChangeEvent<SourceRecord, SourceRecord> event) {
    return Step.parse(((Struct) event.value().value()).getStruct("after").getString("payload"));
  }

  private static Properties settings() throws IOException {
    var url = URI.create(Producer.URL.substring("jdbc:".length()));
    var settings = PropertiesLoaderUtils.loadAllProperties("debezium.properties");
    settings.setProperty("database.hostname", url.getHost());
    settings.setProperty("database.port", "" + url.getPort());
    settings.setProperty("database.dbname", url.getPath().substring(1));
    settings.setProperty("database.user", url.getQuery().substring("user=".length()));
    return settings;
  }
}
