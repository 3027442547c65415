package dev.inorder.system.workers;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("proof")
@ExtendWith(Packages.class)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class TypeScriptWorkerIT extends WorkerContract {
  @Override
  List<Adapter> adapters() {
    var orms =
        Stream.of(
                "prisma",
                "drizzle",
                "drizzle-postgres.js",
                "kysely",
                "knex",
                "typeorm",
                "postgres.js",
                "sequelize")
            .map(orm -> new Adapter(orm, Packages.typeScriptWorker(orm), 0));
    return Stream.concat(Stream.of(new Adapter("pg", Packages.typeScriptWorker(), 0)), orms)
        .toList();
  }
}
