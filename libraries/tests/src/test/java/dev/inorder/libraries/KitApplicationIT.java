package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.spring.EventRefusedException;
import jakarta.persistence.EntityManager;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Without a transaction of the test, each handler commits its own. */
@SpringBootTest(classes = KitApplicationIT.Application.class)
class KitApplicationIT extends KitContract {
  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    @Bean
    StarterContract.Items items(EntityManager entities) {
      return (id, total) -> entities.persist(new Item(id, total));
    }
  }

  @Test
  void nothingThatNeedsAServiceIsSwitchedOn(@Autowired Environment environment) {
    for (var name : new String[] {"handlers.enabled", "handlers.declare", "embedded.enabled"}) {
      assertThat(environment.getProperty("inorder." + name)).isEqualTo("false");
    }
  }

  @Test
  void refusalThatIsSwallowedInTheCommitsFlushFailsTheCommit(@Autowired EntityManager entities) {
    var item = new Item("1", BigDecimal.ONE);
    item.whenInserted =
        () ->
            assertThatThrownBy(() -> outbox.append("1", "parcel.sent", "{}"))
                .isInstanceOf(EventRefusedException.class);

    assertThatThrownBy(() ->
            transaction.executeWithoutResult(status -> {
              outbox.append("d", "diary.a", "{}");
              entities.persist(item);
            }))
        .isInstanceOf(RuntimeException.class);

    assertThat(inorder.appended()).isEmpty();
    assertThat(items()).isEmpty();
  }
}
