package dev.inorder.spring.embedded;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Lists the data sources that a router chooses from, also behind proxies and further routers. */
final class RouterTargets {
  private RouterTargets() {}

  /** Returns none if the data source is no router, or one that does not tell its targets. */
  static List<DataSource> of(DataSource source) {
    try {
      if (!source.isWrapperFor(AbstractRoutingDataSource.class)) {
        return List.of();
      }
      var router = source.unwrap(AbstractRoutingDataSource.class);
      return Stream.concat(
              Stream.ofNullable(router.getResolvedDefaultDataSource()),
              router.getResolvedDataSources().values().stream())
          .flatMap(RouterTargets::leaves)
          .distinct()
          .toList();
    } catch (SQLException | RuntimeException e) {
      // A subclass that finds its targets itself may never resolve any.
      return List.of();
    }
  }

  private static Stream<DataSource> leaves(DataSource target) {
    var inner = of(target);
    return inner.isEmpty() ? Stream.of(target) : inner.stream();
  }
}
