package dev.inorder.libraries;

import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

@EnabledIf(Stack.NEEDED)
class StarterJdbcIT extends StarterContract {
  StarterJdbcIT() {
    super("jdbc", Application.class);
  }

  @EnableAutoConfiguration(
      excludeName = {
        "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
        "org.springframework.boot.autoconfigure.data.jpa.JpaRepositoriesAutoConfiguration",
        "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
        "org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration"
      })
  static class Application {
    @Bean
    Items items(JdbcTemplate jdbc) {
      return (id, total) -> jdbc.update("INSERT INTO item VALUES (?, ?)", id, total);
    }
  }
}
