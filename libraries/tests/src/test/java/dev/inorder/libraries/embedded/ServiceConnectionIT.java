package dev.inorder.libraries.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.fixtures.Prerequisite;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import dev.inorder.test.AutoConfigureInorderNode;
import dev.inorder.test.NodeTester;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.support.TransactionTemplate;
import org.testcontainers.DockerClientFactory;

/** The manual's test with the real node, on a database from Testcontainers. */
@Tag("proof")
@EnabledIf("hasDocker")
@SpringBootTest(
    classes = {Parcels.class, ServiceConnectionIT.Containers.class},
    properties = "inorder.flows=classpath:kit-flows/diary.yaml")
@AutoConfigureInorderNode
@DirtiesContext
class ServiceConnectionIT {
  static class Containers {
    final List<Long> seqs = new CopyOnWriteArrayList<>();

    @Bean
    @ServiceConnection
    @SuppressWarnings("deprecation") // Testcontainers 1, which Spring Boot 3 uses, has no other.
    static org.testcontainers.containers.PostgreSQLContainer<?> postgres() {
      return new org.testcontainers.containers.PostgreSQLContainer<>("postgres:17");
    }

    @InorderHandler(subscription = "diary", kinds = "diary.*")
    void handle(ReceivedEvent event) {
      seqs.add(event.seq());
    }
  }

  static boolean hasDocker() {
    boolean hasDocker = DockerClientFactory.instance().isDockerAvailable();
    if (!hasDocker) {
      Prerequisite.reportMissing("a running Docker engine");
    }
    return hasDocker;
  }

  @RepeatedTest(2)
  void eachTestHandlesTheSameFlowFromItsStart(ApplicationContext context) {
    var seqs = context.getBean(Containers.class).seqs;
    seqs.clear();
    context
        .getBean(TransactionTemplate.class)
        .executeWithoutResult(
            status -> context.getBean(InorderOutbox.class).append("A", "diary.written", "{}"));

    context.getBean(NodeTester.class).awaitHandled(Duration.ofMinutes(2));

    assertThat(seqs).containsExactly(1L);
  }
}
