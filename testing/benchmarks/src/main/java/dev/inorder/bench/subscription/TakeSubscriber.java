package dev.inorder.bench.subscription;

import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;

/** One worker that takes batches of 100 and inserts each event into a table of its own. */
final class TakeSubscriber extends Subscriber {
  private static final int BATCH = 100;
  private static final double IDLE_SECONDS = 0.02;

  private static final String TAKE =
      """
      WITH taken AS (SELECT * FROM take('take', %d)),
      saved AS (INSERT INTO public.handled SELECT flow_id, seq, payload FROM taken)
      SELECT flow_id || seq, seq FROM taken WHERE (SELECT done(count(*)) FROM taken) > 0
      """
          .formatted(BATCH);

  private final Session session;
  private final Thread worker;
  private volatile boolean isClosed;

  TakeSubscriber(Stand stand) {
    super(stand, "take");
    session = new Session(stand.database(Service.CONSUMER));
    session.execute("CREATE TABLE public.handled (flow_id text, seq bigint, payload json)");
    subscribe("{}");
    worker = Thread.startVirtualThread(this::work);
  }

  @Override
  public void close() {
    isClosed = true;
    try {
      worker.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    session.execute("DROP TABLE public.handled");
    session.close();
    super.close();
  }

  private void work() {
    while (!isClosed) {
      var taken = session.numbers(TAKE);
      taken.forEach((id, seq) -> handle(id.substring(0, id.length() - 1), seq.intValue()));
      if (taken.size() < BATCH) {
        FixedRate.sleep(IDLE_SECONDS);
      }
    }
  }
}
