package dev.inorder.system.experiment;

import dev.inorder.check.Fault;
import dev.inorder.check.LedgerCheck;
import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.service.Storage.LocalFile;
import java.util.List;

/** Whoever runs the three programs asks them, and looks into both databases, in these ways. */
public interface Services {

  Stack stack();

  default Client producer() {
    return stack().client(Service.PRODUCER);
  }

  default Client consumer() {
    return stack().client(Service.CONSUMER);
  }

  /** Where a service keeps its tables. */
  default Storage storage(Service service) {
    return new LocalFile(stack().database(service));
  }

  default Tables tables(Service service) {
    return switch (storage(service)) {
      case LocalFile(var file) -> new Tables(file);
      case Storage.Server(var url, var pools) -> new Tables(url);
    };
  }

  default Tables producerTables() {
    return tables(Service.PRODUCER);
  }

  default Tables consumerTables() {
    return tables(Service.CONSUMER);
  }

  /** What is not in order in the two databases. */
  default List<Fault> faults() {
    return faults(List.of());
  }

  /** What is not in order in them, or not as clients of the producer were told. */
  default List<Fault> faults(List<Answered> told) {
    return LedgerCheck.of(storage(Service.PRODUCER), storage(Service.CONSUMER), told).faults();
  }
}
