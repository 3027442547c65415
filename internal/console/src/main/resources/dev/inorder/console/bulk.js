// Retries all quarantined events that match the list's filter.
import { mayOperate } from './access.js';
import { read } from './address.js';
import { Trouble, send } from './api.js';
import { answer, answerOf, run } from './doing.js';
import { byId, el, list } from './dom.js';
import { count, plural } from './words.js';

/** Stands in for a flow ID as the key of the result. */
const BULK = Symbol('bulk retry');
const REASONS = ['id_conflict', 'sequence_conflict', 'invalid_event'];
const MAX_NAMED_EVENTS = 10;
const button = byId('bulk');

export function showBulkRetry(flows = []) {
  button.hidden = !mayOperate('producer') || !flows.some(({ delivery }) => delivery.state === 'quarantined');
  list(byId('bulk-result'), [answerOf(BULK)].filter(Boolean), () => 'result', () => answer(BULK));
}

function prepare() {
  const { type, starts_with: prefix } = read();
  const scope = [type && ` of type ${type}`, prefix && ` whose ID starts with ${prefix}`].join('');
  const filter = { type: type || undefined, starts_with: prefix || undefined };
  const reasons = el(
    'select',
    { onchange: ({ target }) => (filter.reason = target.value || undefined) },
    ['', ...REASONS].map(value => el('option', { value }, value || 'any')),
  );
  return {
    title: `Retry the quarantined events of all flows${scope}?`,
    effects: [
      'Each event is sent again unchanged, including those of flows beyond the end of the list.',
      'An event that the consumer rejects again returns to quarantine.',
    ],
    options: el('label', 'Quarantine reason ', reasons),
    method: 'POST',
    path: 'api/producer/outbox/redeliver',
    body: { filter },
    hasDryRun: true,
    send: sendAllPages,
    told: summary,
  };
}

async function sendAllPages(request) {
  const result = { isDryRun: request.body.dry_run, total: 0, named: [] };
  let after;
  do {
    const page = await send({ ...request, body: { ...request.body, after } }).catch(trouble => {
      if (result.total === 0 || result.isDryRun) throw trouble;
      const detail = `${trouble.message} (after retrying ${plural(result.total, 'event')})`;
      throw new Trouble(0, { detail });
    });
    result.total += page.items.length;
    result.named.push(...page.items.slice(0, MAX_NAMED_EVENTS - result.named.length));
    after = page.next;
  } while (after);
  return result;
}

function summary({ isDryRun, total, named }) {
  if (total === 0) return { kind: 'told', text: 'No quarantined event matches the filter.' };
  const ids = named.map(({ event_id: id }) => id).join(', ');
  const rest = total > named.length ? ` and ${count(total - named.length)} more` : '';
  const verb = isDryRun ? 'Would retry' : 'Retrying';
  return { kind: 'told', text: `${verb} ${plural(total, 'event')}: ${ids}${rest}.` };
}

button.addEventListener('click', () => run(BULK, { name: 'retry all', prepare }));
