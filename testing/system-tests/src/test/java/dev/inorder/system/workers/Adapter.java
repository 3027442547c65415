package dev.inorder.system.workers;

import java.util.List;
import java.util.stream.Stream;

/** A worker program on one driver or ORM, and its exit code after SIGTERM. */
public record Adapter(String name, List<String> command, int exitCode) {
  /** The names are those of the classes in {@code src/test/workers/worker.py}. */
  public static List<Adapter> ofPython() {
    var program = Packages.folder().resolve("worker.py").toString();
    return Stream.of(
            "Psycopg",
            "Psycopg2",
            "SqlAlchemy",
            "AsyncPsycopg",
            "Asyncpg",
            "AsyncSqlAlchemy",
            "Django",
            "DjangoPsycopg2")
        .map(name -> new Adapter(name, List.of(Packages.PYTHON, program, name), 0))
        .toList();
  }

  /** The ORMs are those of {@code libraries/typescript/test/orms.mjs}. */
  public static List<Adapter> ofTypeScript() {
    var plain =
        new Adapter("pg", List.of("node", Packages.folder().resolve("worker.mjs").toString()), 0);
    var program = Packages.frameworks().resolve("worker.mjs").toString();
    var orms =
        Stream.of(
                "prisma",
                "drizzle",
                "drizzle-postgres.js",
                "kysely",
                "knex",
                "typeorm",
                "postgres.js",
                "postgres.js-3",
                "sequelize")
            .map(orm -> new Adapter(orm, List.of("env", "ORM=" + orm, "node", program), 0));
    return Stream.concat(Stream.of(plain), orms).toList();
  }

  @Override
  public String toString() {
    return name;
  }
}
