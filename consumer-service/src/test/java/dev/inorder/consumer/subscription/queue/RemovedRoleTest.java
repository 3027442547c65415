package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** The role worker has its grants from an administrator, and the role listed only from a file. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class RemovedRoleTest extends TakeFixture {
  private static final String BOTH = "mail: {roles: [$_listed, $_worker]}";

  @BeforeEach
  void listBoth() throws IOException {
    consumer.tables().change("CREATE ROLE %1$s_listed; CREATE ROLE %1$s_other".formatted(schema));
    assertThat(takersWith(BOTH)).containsExactly("listed", "worker");
  }

  @Test
  void roleLosesOnlyTheGrantThatTheFileGaveIt() throws IOException {
    assertThat(takersWith("mail: {roles: [$_other]}")).containsExactly("other", "worker");
    assertThat(takersWith(BOTH)).containsExactly("listed", "worker");
    assertThat(takersWith("mail: {}\nbill: {roles: [$_listed]}"))
        .containsExactly("listed", "worker");
    assertThat(takersWith("mail: {}")).containsExactly("worker");
  }

  @Test
  void laterGrantOfAnAdministratorStays() throws IOException {
    assertThat(takersWith("mail: {}")).containsExactly("worker");
    consumer.tables().change("GRANT EXECUTE ON FUNCTION take, fail TO %s_listed".formatted(schema));
    assertThat(takersWith("mail: {}")).containsExactly("listed", "worker");
  }

  private List<String> takersWith(String yaml) throws IOException {
    var file = Files.writeString(folder.resolve("s.yaml"), yaml.replace("$", schema));
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    restart();
    return consumer
        .tables()
        .rows(
            """
            SELECT name FROM unnest(ARRAY['listed', 'other', 'worker']) AS name
            WHERE has_function_privilege(current_schema() || '_' || name, to_regproc('take')::oid, 'EXECUTE')\
            """);
  }
}
