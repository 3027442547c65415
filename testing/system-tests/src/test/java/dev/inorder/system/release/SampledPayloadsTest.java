package dev.inorder.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** An upgrade removes the payloads that PostgreSQL has sampled, which no erasure would reach. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SampledPayloadsTest {
  private static final String SAMPLED =
      "SELECT tablename || '.' || attname FROM pg_stats AS own WHERE schemaname = current_schema() AND own::text LIKE '%event_id%payload%'";

  private static final String VIEWS =
      "SELECT concat_ws(' ', relname, reloptions, relacl, pg_get_viewdef(oid)) FROM pg_class WHERE oid = 'report'::regclass";

  @Test
  void upgradeRemovesTheSamplesAndKeepsViewsAndTuning(@TempDir Path folder) throws Exception {
    var data = Release.latest().installed(Engine.POSTGRES, folder);

    assertRemoved(data.producer(), ProducerSchema.POSTGRES, "outbox_log");
    assertRemoved(data.consumer(), ConsumerSchema.POSTGRES, "inbox_log");
  }

  private static void assertRemoved(String url, Schema schema, String log) throws SQLException {
    ReleasedData.execute(
        url,
        """
        CREATE VIEW report WITH (security_barrier) AS SELECT flow_id, seq, body FROM %1$s;
        GRANT SELECT ON report TO PUBLIC;
        ALTER TABLE %1$s ALTER body SET STORAGE MAIN;
        ANALYZE\
        """
            .formatted(log));
    assertThat(Release.rows(url, SAMPLED)).contains(log + ".body");
    var views = Release.rows(url, VIEWS);

    PostgresDatabase.open(url, schema, InstantSource.system(), _ -> {}).close();

    assertThat(Release.rows(url, SAMPLED)).isEmpty();
    ReleasedData.execute(url, "ANALYZE");
    assertThat(Release.rows(url, SAMPLED)).isEmpty();
    assertThat(Release.rows(url, VIEWS)).isEqualTo(views);
    assertThat(
            Release.rows(
                url,
                "SELECT attstorage FROM pg_attribute WHERE attrelid = '%s'::regclass AND attname = 'body'"
                    .formatted(log)))
        .containsExactly("m");
  }
}
