package dev.inorder.producer.relay.postgres;

import dev.inorder.event.Event;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.producer.Samples;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.DispatchFixture;
import dev.inorder.producer.relay.Outbox;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;

/** {@link SharedDispatch} on a new PostgreSQL schema. An injected failure rolls a write back. */
public final class PostgresDispatchFixture implements DispatchFixture {
  final String place = PostgresServer.newPlace();
  private final Database database =
      PostgresDatabase.open(place, ProducerSchema.POSTGRES, InstantSource.system(), ignored -> {});
  private long writesUntilFailure = -1;

  @Override
  public Outbox outbox() {
    return new SqlOutbox(database);
  }

  @Override
  public Dispatch start(InstantSource clock, Duration lease) {
    var failing =
        (Database)
            Proxy.newProxyInstance(
                Database.class.getClassLoader(),
                new Class<?>[] {Database.class},
                (ignored, method, arguments) -> invoke(method, arguments));
    return new SharedDispatch(failing, clock, lease);
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public void commit(List<Event> events, InstantSource clock, Runnable beforeCommit) {
    database.write(tx -> {
      OutboxTable.append(tx, events.stream().map(Samples::committed).toList(), clock.instant());
      beforeCommit.run();
      return events;
    });
  }

  @Override
  public void failAfter(int operations) {
    writesUntilFailure = operations;
  }

  @Override
  public void stopFailing() {
    writesUntilFailure = -1;
  }

  @Override
  public void close() {
    database.close();
  }

  @SuppressWarnings("unchecked")
  private Object invoke(Method method, Object[] arguments) throws Throwable {
    if (method.getName().startsWith("write") && writesUntilFailure-- == 0) {
      var work = (Function<Transaction, Object>) arguments[0];
      arguments[0] =
          work.andThen(ignored -> {
            throw new Rollback();
          });
    }
    try {
      return method.invoke(database, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof Rollback
          ? new StorageUnavailable("injected failure")
          : e.getCause();
    }
  }

  /** Unlike {@link StorageUnavailable}, this does not make the database reconnect. */
  private static final class Rollback extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
