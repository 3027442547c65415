package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@JdbcSlice
@ContextConfiguration(classes = KitJdbcSliceIT.Application.class)
class KitJdbcSliceIT extends KitContract {
  @Configuration(proxyBeanMethods = false)
  static class Application {
    @Bean
    StarterContract.Items items(JdbcTemplate jdbc) {
      jdbc.execute("CREATE TABLE item (id varchar(50) PRIMARY KEY, total numeric)");
      return (id, total) -> jdbc.update("INSERT INTO item VALUES (?, ?)", id, total);
    }
  }

  @Test
  void eventsFollowTheTestsTransaction() {
    append("a", "diary.a");
    assertThat(CompletableFuture.supplyAsync(inorder::appended).join()).isEmpty();
    TestTransaction.end();
    assertThat(inorder.appended()).isEmpty();

    TestTransaction.start();
    append("a", "diary.a");
    assertThatThrownBy(() -> inorder.deliver("1", "sale.made", "{\"net_weight\":-1}"))
        .hasMessageContaining("/payload/net_weight");
    TestTransaction.flagForCommit();
    TestTransaction.end();
    assertThat(CompletableFuture.supplyAsync(inorder::appended).join()).hasSize(1);
  }

  @Test
  void appendToAFlowThatTheSuspendedTransactionHasLockedFailsAtOnce(
      @Autowired PlatformTransactionManager manager) {
    append("a", "diary.a");
    var own = new TransactionTemplate(manager);
    own.setPropagationBehavior(PROPAGATION_REQUIRES_NEW);
    assertThatThrownBy(() -> own.executeWithoutResult(status -> append("a", "diary.b")))
        .isInstanceOf(PessimisticLockingFailureException.class)
        .hasMessageContaining("flow a is locked");
  }

  @Test
  void handlersThatNeverStopAppendingFailTheTest() {
    warehouse.then = event -> outbox.append("a", "diary.again", "{}");
    append("a", "diary.a", "diary.b", "diary.c", "diary.d", "diary.e");
    assertThatIllegalStateException()
        .isThrownBy(inorder::deliverAppended)
        .withMessageContainingAll("more than 1000 events", "diary.again");
  }

  @Nested
  class InANestedClass {
    @Test
    void kitWorksToo() {
      inorder.deliver("1", "sale.made", "{\"net_weight\":1}");
      assertThat(inorder.appended()).hasSize(1);
    }
  }
}
