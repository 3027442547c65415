package dev.inorder.system.workers;

import dev.inorder.system.handlers.ContractWorker;
import dev.inorder.system.handlers.Handler;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class JavaWorkerIT extends WorkerContract {
  @Override
  List<Adapter> adapters() {
    return List.of(new Adapter("JDBC", Handler.java(ContractWorker.class), 143));
  }
}
