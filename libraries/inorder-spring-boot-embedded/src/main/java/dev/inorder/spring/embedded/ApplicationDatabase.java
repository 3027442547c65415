package dev.inorder.spring.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import java.net.URLEncoder;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.sql.DataSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * The URL of the application's database, with its login. It is read from the data source and not
 * from properties, so that service connections and data sources of the user's own work too.
 */
final class ApplicationDatabase {
  private static final String POSTGRES = "jdbc:postgresql:";
  private static final String REMEDY =
      "Set inorder.database to its PostgreSQL URL, or inorder.embedded.enabled=false. For tests on another database, use inorder-test";

  private ApplicationDatabase() {}

  static String url(PlatformTransactionManager manager) {
    // The starter has made sure that it is a JDBC or a JPA manager, and both have this property.
    var source = property(manager, "dataSource", DataSource.class).orElseThrow();
    var pool = unwrap(source);
    var login = login(pool);
    var url =
        String.valueOf(login.getUrl()).startsWith(POSTGRES)
            ? String.valueOf(login.getUrl())
            : connectedUrl(source);
    Map<Object, Object> parameters = new LinkedHashMap<>();
    property(pool, "dataSourceProperties", Properties.class).ifPresent(parameters::putAll);
    Optional.ofNullable(login.getUsername()).ifPresent(user -> parameters.put("user", user));
    Optional.ofNullable(login.getPassword()).ifPresent(word -> parameters.put("password", word));
    var whole = new StringBuilder(url);
    parameters.forEach((name, value) -> {
      // As in the driver, the URL wins.
      if (!url.contains("?" + name + "=") && !url.contains("&" + name + "=")) {
        whole.append(whole.indexOf("?") < 0 ? '?' : '&');
        whole.append(name).append('=').append(URLEncoder.encode(value.toString(), UTF_8));
      }
    });
    return whole.toString();
  }

  /** Only the pool itself has all settings, such as those for TLS. */
  private static DataSource unwrap(DataSource source) {
    var target =
        source instanceof DelegatingDataSource proxy
            ? proxy.getTargetDataSource()
            : AopProxyUtils.getSingletonTarget(source);
    if (target instanceof DataSource inner) {
      return unwrap(inner);
    }
    boolean hasHikari =
        ClassUtils.isPresent(
            "com.zaxxer.hikari.HikariDataSource", ApplicationDatabase.class.getClassLoader());
    return hasHikari ? Hikari.unwrap(source) : source;
  }

  /** A class of its own, so that it is loaded only where Hikari is present. */
  private static final class Hikari {
    static DataSource unwrap(DataSource source) {
      var pool =
          DataSourceUnwrapper.unwrap(source, HikariConfigMXBean.class, HikariDataSource.class);
      return pool == null ? source : pool;
    }
  }

  private static SimpleDriverDataSource login(DataSource pool) {
    try {
      return DataSourceBuilder.derivedFrom(pool).type(SimpleDriverDataSource.class).build();
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          "The embedded Inorder node cannot read the login of the application's DataSource, a %s. %s"
              .formatted(pool.getClass().getName(), REMEDY),
          e);
    }
  }

  /** For a driver that wraps PostgreSQL's, as those of Testcontainers and P6Spy do. */
  private static String connectedUrl(DataSource source) {
    try (var connection = source.getConnection()) {
      var database = connection.getMetaData();
      if (!database.getURL().startsWith(POSTGRES)) {
        throw new IllegalStateException(
            "The embedded Inorder node needs PostgreSQL, but the application's database is %s. %s"
                .formatted(database.getDatabaseProductName(), REMEDY));
      }
      return database.getURL();
    } catch (SQLException e) {
      throw new IllegalStateException("Cannot connect to the application's database", e);
    }
  }

  private static <T> Optional<T> property(Object bean, String name, Class<T> type) {
    var properties = new BeanWrapperImpl(bean);
    return properties.isReadableProperty(name)
        ? Optional.ofNullable(properties.getPropertyValue(name))
            .filter(type::isInstance)
            .map(type::cast)
        : Optional.empty();
  }
}
