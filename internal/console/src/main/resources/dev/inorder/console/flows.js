// The list of flows: what needs a look first, and what can be done about it.
import { changed, isIdPrefix, link, read } from './address.js';
import { get, items } from './api.js';
import { curl } from './ask.js';
import { cellRows, cells, handlerRow, legend, nextAfter } from './cells.js';
import { stateOf } from './deletion.js';
import { answer, answered, answerOf, buttons } from './doing.js';
import { byId, command, el, list, say } from './dom.js';
import { feedCells, feedStatus, readerCells, readerStatus } from './feed-flows.js';
import { hasRelay, ownFeed } from './network.js';
import { exceptions, holds } from './source-status.js';
import { missedFlows } from './subscription-data.js';
import { ageOf, count } from './words.js';

const LIMIT = 50;
const LARGEST_LIMIT = 200;
export const TYPE_NAME = /^[A-Za-z0-9][\w-]{0,63}$/;
const SHOWS = {
  all: 'All flows',
  attention: 'Flows that need attention',
  to_send: 'Flows with events to send',
  to_apply: 'Flows with events to apply',
  gap: 'Flows with a gap',
  blocked: 'Blocked flows',
  quarantined: 'Quarantined flows',
  unhandled: 'Flows that a subscription is not handling',
};
const STALLS = ['damaged', 'quarantined', 'blocked', 'parked', 'gap', 'unhandled'];
const FIRST_STEP = {
  method: 'POST',
  path: 'api/producer/flows/A/advance',
  body: { event_id: 'A1', expected_seq: 0, kind: 'reserved', payload: { amount: 3 } },
};

/** Which flows the address names; it may say anything. */
const chosen = () => (Object.hasOwn(SHOWS, read().show) ? read().show : 'all');

export const listLimit = () => Math.min(Math.max(parseInt(read().limit) || LIMIT, 1), LARGEST_LIMIT);

/** What the producer says of all its flows, and of those that the address names. */
export async function overview() {
  const { starts_with: beginning, type } = read();
  const show = chosen();
  const query = new URLSearchParams({ show, limit: listLimit() });
  if ((beginning && !isIdPrefix(beginning)) || (type && !TYPE_NAME.test(type))) {
    return { ...(await get(`api/producer/overview?${query}`)), items: [], more: false };
  }
  if (type) query.set('type', type);
  if (beginning) query.set('starts_with', beginning);
  return get(`api/producer/overview?${query}`);
}

/** The flows of an overview, behind those of which an answer is shown. */
export async function withAnswered({ items: listed }) {
  const ids = answered();
  const first = await Promise.all(
    // The producer may have nothing of a flow for which something was done at the consumer.
    ids.map(id => listed.find(flow => flow.flow_id === id) ?? one(id).catch(() => undefined)),
  );
  return [...first.filter(Boolean), ...listed.filter(flow => !ids.includes(flow.flow_id))];
}

/** The projection of one of the producer's flows at this consumer, if that gets them. */
export async function received(id) {
  if (!hasRelay() && !ownFeed()) return undefined;
  const filter = { flow_id: id, with: 'subscriptions', ...(ownFeed() && { source: ownFeed() }) };
  return (await items('consumer/projection', filter, 1))[0];
}

/**
 * The producer knows of no miss or skip, and of only some failures. While there are any, each flow gets
 * its projection as `here`, and the flows with misses are added to those that need attention.
 */
export async function withHandlers(flows, { items: subscriptions, own }) {
  const isTroubled = each => each.failing_flows + each.missed > 0 || each.skipped > 0 || each.state !== 'active';
  if (!subscriptions.some(isTroubled)) return flows;
  const { starts_with: prefix = '', type } = read();
  const missed = missedFlows(subscriptions, hasRelay() ? own : (ownFeed() ?? null)).map(miss => miss.flow_id);
  const isAbsent = id => id.startsWith(prefix) && !flows.some(flow => flow.flow_id === id);
  const absent = chosen() === 'attention' ? [...new Set(missed)].filter(isAbsent) : [];
  const added = await Promise.all(
    absent.slice(0, Math.max(0, listLimit() - flows.length)).map(id => one(id).catch(() => undefined)),
  );
  const all = [...flows, ...added.filter(flow => flow && (!type || flow.type === type))];
  return Promise.all(
    all.map(async flow => withProjection(flow, await received(flow.flow_id).catch(() => undefined))),
  );
}

export const withProjection = (flow, { subscriptions = [], last_seq: applied } = {}) => ({
  ...flow,
  here: { subscriptions, applied },
});

/** What keeps this consumer's subscriptions from a flow, unless the producer's explanation has a cause. */
const handlerHolds = flow =>
  deliveryStatus(flow).word === 'at rest' ? holds({ subscriptions: flow.here?.subscriptions }) : [];

/** What the producer's explanation lacks. */
export const handlerNotes = flow =>
  [...handlerHolds(flow).map(({ why }) => why), ...exceptions(flow.here?.subscriptions)].map(text => el('p', text));

export const isAwaitingHandler = flow => handlerHolds(flow).length > 0;

/** One flow, as it stands in an overview. */
export async function one(id) {
  const path = `api/producer/flows/${encodeURIComponent(id)}`;
  const [flow, explain] = await Promise.all([get(path), get(`${path}/explain`)]);
  return { ...flow, explain };
}

export function showFlows(flows, { events, more }, schemas) {
  const { starts_with: beginning, type } = read();
  const show = chosen();
  const rows = flows.map(flow => ({ flow, schemas, answer: answerOf(flow.flow_id) }));
  const nothing = { isNew: events.committed === 0, show, beginning, type };
  const title = !hasRelay() && show === 'to_send' ? 'Flows with unread events' : SHOWS[show];
  showList(title, rows, { row, whenEmpty: () => empty(nothing), emptyKey: nothing, more });
}

/** Fills the table of flows. `emptyKey` is whatever `whenEmpty` depends on besides the address. */
export function showList(title, rows, { row, whenEmpty, emptyKey = {}, more }) {
  say(byId('flows-title'), title);
  list(byId('rows'), rows, ({ flow }) => flow.flow_id, row);
  byId('flows').hidden = rows.length === 0;
  byId('legend').hidden = rows.length === 0;
  list(byId('empty'), rows.length === 0 ? [emptyKey] : [], () => 'empty', whenEmpty);
  list(byId('more'), more ? [rows.length] : [], () => 'more', tellMore);
}

/** `{word, where}`. Beside a relay, the readers decide only when the relay's consumer has it all. */
export function statusOf(flow) {
  const status = deliveryStatus(flow);
  const [hold] = handlerHolds(flow);
  if (hold) return { word: hold.word, where: hold.seq ? `event ${count(hold.seq)}` : 'in a subscription' };
  const isErasing = flow.erasure === 'erasing' && !STALLS.includes(status.word);
  return isErasing ? { word: 'erasing', where: `event ${count(flow.seq)} is its erasure` } : status;
}

function deliveryStatus(flow) {
  if (!hasRelay()) return feedStatus(flow);
  const word = look(flow);
  return word === 'at rest' ? (readerStatus(flow) ?? { word }) : { word, where: where(flow) };
}

export function progressOf(flow) {
  if (!hasRelay()) return feedCells(flow);
  return flow.readers?.length > 0 ? el('div', cells(flow), readerCells(flow)) : cells(flow);
}

/** All remedies for what a reader gets are at that reader. */
export const actionsOf = (flow, schemas) => (hasRelay() ? buttons(flow, schemas) : []);

/** How a flow stands, in one word. */
function look(flow) {
  const { delivery, explain, ledgers, processing } = flow;
  if (explain.action === 'repair' || processing.blocked?.reason === 'damaged') return 'damaged';
  if (delivery.state === 'quarantined') return 'quarantined';
  if (['blocked', 'gap'].includes(processing.progress)) return processing.progress;
  if (explain.holder === 'operator' && !(explain.seq <= flow.base?.seq)) return 'ahead';
  if (explain.unhandled) return 'unhandled';
  if (nextAfter(ledgers.accepted, flow) <= ledgers.committed) return 'to send';
  return ledgers.applied < ledgers.accepted ? 'to apply' : 'at rest';
}

/** The step that it waits for, and the first ledger that this is not in. */
function where(flow) {
  const { explain, ledgers, processing } = flow;
  if (look(flow) === 'unhandled') return `event ${explain.unhandled.seq} is not handled`;
  const seq = processing.waiting_for ?? explain.seq;
  if (seq <= flow.base?.seq) return `event ${seq} (deleted at the producer)`;
  const ledger = Object.keys(ledgers).find(name => seq > ledgers[name]);
  return ledger ? `event ${seq} is not ${ledger}` : `event ${seq}`;
}

function row({ flow, schemas }) {
  const { flow_id: id, explain } = flow;
  const { word, where: place } = statusOf(flow);
  const isAtRest = word === 'at rest';
  return el(
    'tr',
    { class: word.replace(' ', '-') },
    el(
      'th',
      { scope: 'row' },
      el('a', { href: link({ flow: id }) }, id),
      flow.type && el('small', { class: 'type' }, flow.type),
      el('span', { class: 'look' }, isAtRest ? stateOf(flow) : word),
      isAtRest ? '' : el('small', place),
    ),
    el('td', progressOf(flow), el('div', handlerCells(flow))),
    el(
      'td',
      { class: 'why' },
      handlerNotes(flow),
      el('p', explain.why),
      isAtRest || isAwaitingHandler(flow) ? undefined : el('p', { class: 'moved-by' }, explain.moved_by),
      answer(id),
    ),
    el('td', { class: 'for' }, explain.since ? ageOf(explain.since) : ''),
    el('td', { class: 'acts' }, actionsOf(flow, schemas)),
  );
}

const handlerCells = ({ here }) =>
  here?.subscriptions.length > 0 ? cellRows(here.subscriptions.map(each => handlerRow(each, here.applied))) : '';

function empty({ isNew, show, beginning, type }) {
  // The first step is the built-in flow's, which no reader gets.
  if (isNew && !hasRelay()) return el('p', 'This service has committed no events yet.');
  if (isNew) {
    return el(
      'div',
      el('p', 'No events have been committed yet. To commit the first one, run:'),
      command(curl(FIRST_STEP)),
    );
  }
  if (show === 'all' && !type) return el('p', `No flow ID starts with ${beginning}.`);
  const found = beginning ? ` whose ID starts with ${beginning}` : '';
  const none = `No matching flows${type ? ` of type ${type}` : ''}${found}. `;
  return el('p', { class: 'good' }, none, el('a', { href: '#' }, 'Show all flows'));
}

const tellMore = shown =>
  el(
    'span',
    `Showing the first ${count(shown)} flows. `,
    shown < LARGEST_LIMIT
      ? el('a', { href: changed({ limit: LARGEST_LIMIT }) }, `Show ${LARGEST_LIMIT}`)
      : 'Filter by flow ID prefix to find the others.',
  );

byId('legend').append(...legend());
