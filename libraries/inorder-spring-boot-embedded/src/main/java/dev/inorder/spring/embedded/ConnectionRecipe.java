package dev.inorder.spring.embedded;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool;
import com.zaxxer.hikari.util.PropertyElf;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.postgresql.ds.PGSimpleDataSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** How the application's pool would open a connection at this moment. */
sealed interface ConnectionRecipe {
  /** A driver opens it, so the node can add parameters of its own. */
  record ByDriver(Driver driver, String url, Properties parameters) implements ConnectionRecipe {}

  /** The application's own code opens it, for example with a new token each time. */
  record ByDataSource(Callable<Connection> open) implements ConnectionRecipe {}

  /**
   * Reads the data source and not the properties, so that service connections and own beans work.
   */
  static ConnectionRecipe of(DataSource source) throws SQLException {
    var target =
        source instanceof DelegatingDataSource proxy
            ? proxy.getTargetDataSource()
            : AopProxyUtils.getSingletonTarget(source);
    if (target instanceof DataSource inner) {
      return of(inner);
    }

    var ofHikari =
        ClassUtils.isPresent(
                "com.zaxxer.hikari.HikariDataSource", ConnectionRecipe.class.getClassLoader())
            ? Hikari.recipe(source)
            : null;
    if (ofHikari != null) {
      return ofHikari;
    }
    if (source instanceof AbstractRoutingDataSource router
        && router.getResolvedDefaultDataSource() != null) {
      return of(router.getResolvedDefaultDataSource());
    }
    boolean isUnpooled =
        source instanceof PGSimpleDataSource || source instanceof AbstractDriverBasedDataSource;
    return isUnpooled && !isPlain(source)
        ? new ByDataSource(source::getConnection)
        : byDriver(source);
  }

  /**
   * Whether a data source is used by its settings. One with a single connection must not share it.
   */
  private static boolean isPlain(DataSource source) {
    return source instanceof SingleConnectionDataSource
        || Set.of(
                PGSimpleDataSource.class,
                SimpleDriverDataSource.class,
                DriverManagerDataSource.class)
            .contains(source.getClass());
  }

  private static ByDriver byDriver(DataSource source) throws SQLException {
    SimpleDriverDataSource login;
    try {
      login = DataSourceBuilder.derivedFrom(source).type(SimpleDriverDataSource.class).build();
    } catch (RuntimeException e) {
      throw new SQLException(
          "Cannot read the login of the application's DataSource, a %s. Set inorder.database to its PostgreSQL URL"
              .formatted(source.getClass().getName()),
          e);
    }
    var parameters = new Properties();
    for (var name : List.of("dataSourceProperties", "connectionProperties", "dbProperties")) {
      property(source, name, Properties.class)
          .ifPresent(all -> all.forEach((key, value) -> parameters.put(key, value.toString())));
    }
    // Tomcat's pool shows its password only among these properties.
    setLogin(
        parameters,
        login.getUsername(),
        property(source, "poolProperties.password", String.class).orElse(login.getPassword()));
    var url = String.valueOf(login.getUrl());
    var driver = login.getDriver();
    return new ByDriver(driver == null ? DriverManager.getDriver(url) : driver, url, parameters);
  }

  private static void setLogin(
      Properties parameters, @Nullable String user, @Nullable String password) {
    Optional.ofNullable(user).ifPresent(value -> parameters.put("user", value));
    Optional.ofNullable(password).ifPresent(value -> parameters.put("password", value));
  }

  private static <T> Optional<T> property(Object bean, String name, Class<T> type) {
    var value = Optional.of(bean);
    for (var step : name.split("[.]", -1)) {
      value = value.flatMap(owner -> get(owner, step));
    }
    return value.filter(type::isInstance).map(type::cast);
  }

  /** Calls a getter, if there is one. Introspecting a whole pool's class would slow the start. */
  private static Optional<Object> get(Object bean, String name) {
    var getter = ReflectionUtils.findMethod(bean.getClass(), "get" + StringUtils.capitalize(name));
    if (getter == null) {
      return Optional.empty();
    }
    ReflectionUtils.makeAccessible(getter);
    return Optional.ofNullable(ReflectionUtils.invokeMethod(getter, bean));
  }

  /** A class of its own, so that it is loaded only where Hikari is present. */
  final class Hikari {
    private Hikari() {}

    static @Nullable ConnectionRecipe recipe(DataSource source) throws SQLException {
      var pool =
          DataSourceUnwrapper.unwrap(source, HikariConfigMXBean.class, HikariDataSource.class);
      if (pool == null) {
        return null;
      }
      var inner =
          pool.getDataSource() == null
                  && pool.getDataSourceClassName() == null
                  && pool.getJdbcUrl() != null
              ? null
              : inner(pool);
      var login = credentials(pool);
      var user = property(login, "username", String.class).orElse(null);
      var password = property(login, "password", String.class).orElse(null);
      if (inner != null && !isPlain(inner)) {
        return new ByDataSource(
            () -> user == null ? inner.getConnection() : inner.getConnection(user, password));
      }
      var recipe = byDriver(inner == null ? pool : inner);
      setLogin(recipe.parameters(), user, password);
      return recipe;
    }

    private static DataSource inner(HikariDataSource pool) throws SQLException {
      if (pool.getDataSource() != null) {
        return pool.getDataSource();
      }
      // Hikari creates it with the first connection. A copy leaves an unused pool closed.
      if (pool.getHikariPoolMXBean() == null) {
        if (pool.getDataSourceClassName() != null) {
          var copy =
              BeanUtils.instantiateClass(
                  ClassUtils.resolveClassName(pool.getDataSourceClassName(), null),
                  DataSource.class);
          PropertyElf.setTargetFromProperties(copy, pool.getDataSourceProperties());
          return copy;
        }
        pool.getConnection().close();
      }
      return ((HikariPool) pool.getHikariPoolMXBean()).getUnwrappedDataSource();
    }

    /**
     * Returns what has the user and the password. Each version of Hikari added a way to rotate
     * them.
     */
    private static Object credentials(HikariDataSource pool) {
      var owner = property(pool, "credentialsProvider", Object.class).orElse(pool);
      var getter = ReflectionUtils.findMethod(owner.getClass(), "getCredentials");
      return (getter == null || getter.getDeclaringClass() == HikariConfig.class)
          ? pool
          : get(owner, "credentials").orElseThrow();
    }
  }
}
