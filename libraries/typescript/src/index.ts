export { Adapter, type Database, type Orm, type TransactionOf } from './adapters.js';
export {
  Conflict, InorderError, InvalidRequest, InvalidTransition, InvalidWebhook, OutcomeUnknown, Refused, Stale, Unavailable,
} from './errors.js';
export type { AppendOptions, Event, Flow, ReadOptions, RecordedEvent } from './events.js';
export type { Handler, HandlerOptions } from './handlers.js';
export { append, readEvents, readFlow } from './outbox.js';
export { Producer, type ProducerOptions } from './producer.js';
export { transaction } from './transaction.js';
export { Webhooks } from './webhooks.js';
export { Worker, type WorkerOptions } from './worker.js';
