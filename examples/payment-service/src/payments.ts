import { append, type Worker } from 'inorder';
import type { PoolClient } from 'pg';

interface Invoice {
  order_id: string; // a bigint
  cents: number;
  paid: boolean;
  cancelled: boolean;
  traceparent: string | null;
}

/** The payloads' types are this service's claim; the flow type's schemas are what is checked. */
export function addHandlers(worker: Worker): Worker {
  return worker
    .on<{ order: number; cents: number }>('order.placed', ({ payload, traceparent }, db) => db.query(
      'INSERT INTO invoice (order_id, cents, traceparent) VALUES ($1, $2, $3)',
      [payload.order, payload.cents, traceparent]))

    .on<{ order: number }>('order.cancelled', async ({ payload: { order } }, db) => {
      const { rows: [invoice] } = await db.query<Invoice>(
        'UPDATE invoice SET cancelled = true WHERE order_id = $1 RETURNING *', [order]);
      if (invoice?.paid) await book(db, invoice, 'payment.refunded');
    })

    .on<{ email: string }>('customer.saved', ({ flowId, payload }, db) => db.query(
      'INSERT INTO customer VALUES ($1, $2) ON CONFLICT (flow_id) DO UPDATE SET email = $2',
      [flowId, payload.email]))

    .on('customer.@erased', ({ flowId }, db) => db.query('DELETE FROM customer WHERE flow_id = $1', [flowId]));
}

/**
 * Records that an order's money has arrived, which cannot be refused. A retry changes nothing. The invoice's lock
 * orders this with the cancellation, and whichever comes second refunds. Returns undefined if there is no invoice yet.
 */
export async function pay(db: PoolClient, order: number): Promise<{ cents: number } | undefined> {
  const { rows: [invoice] } = await db.query<Invoice>('SELECT * FROM invoice WHERE order_id = $1 FOR UPDATE', [order]);
  if (!invoice) return undefined;
  if (!invoice.paid) {
    await db.query('UPDATE invoice SET paid = true WHERE order_id = $1', [order]);
    await book(db, invoice, 'payment.received');
    if (invoice.cancelled) await book(db, invoice, 'payment.refunded');
  }
  return { cents: invoice.cents };
}

async function book(db: PoolClient, invoice: Invoice, kind: 'payment.received' | 'payment.refunded'): Promise<void> {
  const { cents, traceparent } = invoice;
  const order = Number(invoice.order_id);
  await db.query('INSERT INTO ledger VALUES ($1, $2)', [order, kind === 'payment.received' ? cents : -cents]);
  // A refund has two possible causes, so the ID that makes it repeatable after a restore is derived from the order.
  await append(db, `payment:${order}`, kind, { order }, { eventId: `${kind}:${order}`, traceparent });
  console.log(`[${traceparent ?? 'no trace'}] Order ${order}: ${kind}`);
}
