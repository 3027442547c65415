package dev.inorder.system.workers;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("proof")
@ExtendWith(Packages.class)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class PythonWorkerIT extends WorkerContract {
  @Override
  List<Adapter> adapters() {
    return Stream.of(
            "Psycopg",
            "Psycopg2",
            "SqlAlchemy",
            "AsyncPsycopg",
            "Asyncpg",
            "AsyncSqlAlchemy",
            "Django",
            "DjangoPsycopg2")
        .map(PythonWorkerIT::adapter)
        .toList();
  }

  /** The name is that of a class in worker.py. */
  private static Adapter adapter(String name) {
    var command = Stream.concat(Packages.pythonWorker().stream(), Stream.of(name));
    return new Adapter(name, command.toList(), 0);
  }
}
