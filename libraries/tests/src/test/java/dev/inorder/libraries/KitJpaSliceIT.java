package dev.inorder.libraries;

import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.Tag;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.ContextConfiguration;

@JpaSlice
@ContextConfiguration(classes = KitJpaSliceIT.Application.class)
@Tag("proof")
class KitJpaSliceIT extends KitContract {
  @Configuration(proxyBeanMethods = false)
  @AutoConfigurationPackage
  static class Application {
    @Bean
    StarterContract.Items items(EntityManager entities) {
      return (id, total) -> entities.persist(new Item(id, total));
    }
  }
}
