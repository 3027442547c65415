// The list of an upstream's flows in this service, those that need attention first.
import { isId, link, read } from './address.js';
import { items } from './api.js';
import { stateOf } from './deletion.js';
import { answer, answerOf, answered } from './doing.js';
import { el } from './dom.js';
import { TYPE_NAME, listLimit, showList } from './flows.js';
import { upstreamNamed } from './network.js';
import { atRest, handlerButtons, holds, sourceButtons, sourceCells } from './source-status.js';
import { missedFlows } from './subscription-data.js';
import { ageOf, count } from './words.js';

/** Parked and failing flows cannot be filtered by the server, so this many of each are searched. */
export const SEARCHED = 200;
const TITLES = {
  all: 'Flows',
  attention: 'Flows that need attention',
  to_apply: 'Flows with events to apply',
  gap: 'Flows with a gap',
  blocked: 'Blocked flows',
  parked: 'Parked flows',
};

const chosen = () => (Object.hasOwn(TITLES, read().show) ? read().show : 'all');

const projections = (filter, limit) =>
  items('consumer/projection', { ...filter, with: 'subscriptions' }, limit);

/** A parked flow may have no accepted event, and so no projection. */
export const projectionOf = async (source, id) =>
  (await projections({ source, flow_id: id }, 1))[0] ?? { flow_id: id, last_seq: 0 };

export const parkedFlows = async source =>
  upstreamNamed(source)?.parked_flows > 0 ? items('consumer/parked', { source }, SEARCHED) : [];

async function failingFlows(source, subscriptions) {
  const lists = subscriptions
    .filter(({ failing_flows: failing }) => failing > 0)
    .map(({ name }) =>
      items(`consumer/subscriptions/${encodeURIComponent(name)}/flows`, { source }, SEARCHED),
    );
  return (await Promise.all(lists)).flat();
}

/** `{items, more}` for the address. */
export async function sourceFlows(source, totals, subscriptions) {
  const { starts_with: prefix = '', type } = read();
  if ((prefix && !isId(prefix)) || (type && !TYPE_NAME.test(type))) return { items: [] };
  const show = chosen();
  const limit = listLimit();
  const wants = name => [name, 'all', 'attention'].includes(show);
  const filter = { source, ...(prefix && { starts_with: prefix }), ...(type && { type }) };
  const listed = (isWanted, more) =>
    isWanted ? projections({ ...filter, ...more }, limit + 1) : [];
  const [parked, failing, ...lists] = await Promise.all([
    parkedFlows(source),
    wants('attention') ? failingFlows(source, subscriptions) : [],
    listed(wants('blocked') && totals.flows.blocked > 0, { progress: 'blocked' }),
    listed(wants('gap') && totals.flows.gap > 0, { progress: 'gap' }),
    listed(show === 'to_apply', { progress: 'ready' }),
    listed(show === 'all'),
  ]);
  const [blocked, gaps, ...others] = lists;
  const missed = wants('attention') ? missedFlows(subscriptions, source) : [];
  const ordered = [wants('parked') ? parked : [], blocked, gaps, failing, missed, ...others].flat();
  const matching = ordered.map(({ flow_id: id }) => id).filter(id => id.startsWith(prefix));
  const ids = [...new Set([...answered(), ...matching])];
  const withId = (flows, id) => flows.find(flow => flow.flow_id === id);
  const flows = await Promise.all(
    ids.slice(0, limit).map(async id => ({
      ...(withId(lists.flat(), id) ?? (await projectionOf(source, id))),
      parked: withId(parked, id),
      data: undefined,
    })),
  );
  return { items: flows.filter(flow => !type || flow.type === type), more: ids.length > limit };
}

export function showSourceFlows({ items: flows, more }) {
  const { source, starts_with: prefix, type } = read();
  const show = chosen();
  const isUnfiltered = show === 'all' && !prefix && !type;
  const whenEmpty = () =>
    isUnfiltered
      ? el('p', `No events have been accepted from ${source} yet.`)
      : el(
          'p',
          { class: 'good' },
          'No matching flows. ',
          el('a', { href: link({ source }) }, 'Show all flows'),
        );
  const rows = flows.map(flow => ({ flow, answer: answerOf(flow.flow_id) }));
  showList(`${TITLES[show]} from ${source}`, rows, { row, whenEmpty, more });
}

function row({ flow }) {
  const { flow_id: id, type } = flow;
  const state = stateOf(flow);
  const all = holds(flow);
  const [{ word, seq, since } = { word: 'at rest' }] = all;
  return el(
    'tr',
    { class: word.replace(' ', '-') },
    el(
      'th',
      { scope: 'row' },
      el('a', { href: link({ source: read().source, flow: id }) }, id),
      type && el('small', { class: 'type' }, all.length > 0 ? `${type}, ${state}` : type),
      el('span', { class: 'look' }, all.length > 0 ? word : state),
      seq && el('small', `event ${count(seq)}`),
    ),
    el('td', sourceCells(flow)),
    el('td', { class: 'why' }, explanation(flow), answer(id)),
    el('td', { class: 'for' }, since ? ageOf(since) : ''),
    el('td', { class: 'acts' }, sourceButtons(flow), handlerButtons(flow)),
  );
}

export function explanation(flow) {
  const all = holds(flow);
  if (all.length === 0) return el('p', atRest(flow));
  return all.flatMap(({ why, advice }) => [
    el('p', why),
    advice && el('p', { class: 'moved-by' }, advice),
  ]);
}
