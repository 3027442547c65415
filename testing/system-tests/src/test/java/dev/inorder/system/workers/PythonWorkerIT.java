package dev.inorder.system.workers;

import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("proof")
@ExtendWith(Packages.class)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class PythonWorkerIT extends WorkerContract {
  @Override
  List<Adapter> adapters() {
    return Adapter.ofPython();
  }

  @Test
  void kindWithoutAHandlerIsRemoved() throws SQLException {
    assertThatKindWithoutAHandlerIsRemoved();
  }
}
