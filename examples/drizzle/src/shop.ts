import type { NodePgDatabase } from 'drizzle-orm/node-postgres';
import { integer, pgTable, serial, text } from 'drizzle-orm/pg-core';
import { append, Worker } from 'inorder';

export const orders = pgTable('orders', { id: serial().primaryKey(), total: integer().notNull() });
export const invoices = pgTable('invoices', { id: serial().primaryKey(), flowId: text('flow_id').notNull(), total: integer().notNull() });

/** Commits the row and its event together, and returns the flow's ID. */
export function placeOrder(db: NodePgDatabase, total: number): Promise<string> {
  return db.transaction(async tx => {
    const [order] = await tx.insert(orders).values({ total }).returning();
    const flowId = `order:${order?.id}`;
    await append(tx, flowId, 'order.placed', { total });
    return flowId;
  });
}

/** The table has no unique key on the flow, and still gets one invoice per order. */
export function billing(url: string, db: NodePgDatabase): Worker<NodePgDatabase> {
  return new Worker(url, 'billing', { orm: db }).on<{ total: number }>('order.placed', async (event, tx) => {
    await tx.insert(invoices).values({ flowId: event.flowId, total: event.payload.total });
  });
}
