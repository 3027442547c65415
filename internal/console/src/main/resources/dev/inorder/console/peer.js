// The details of the upstream or reader that is chosen on the map.
import { link, read } from './address.js';
import { get } from './api.js';
import { answer, answerOf, button } from './doing.js';
import { byId, el, list, table } from './dom.js';
import { trouble } from './map.js';
import {
  absence,
  network,
  readerTroubles,
  stallCause,
  stalledAt,
  upstreamNamed,
  upstreamTroubles,
} from './network.js';
import { ageOf, count, plural } from './words.js';

/** Stands in for a flow ID as the key of the result. */
const RESULT = Symbol('reader action');

let chosen;

const path = name => `api/producer/readers/${encodeURIComponent(name)}`;

const readerNamed = name => network.readers.items.find(item => item.name === name);

/** The chosen reader's stalled flows. The list of readers has only the first few of each. */
export async function stalledFlows() {
  const reader = readerNamed(read().reader);
  const isCut = reader?.stalled_flows > reader?.stalled.length;
  return isCut ? (await get(path(reader.name))).stalled : undefined;
}

export function showPeer(stalled) {
  const { source, reader } = read();
  const shown = source
    ? { upstream: upstreamNamed(source) }
    : { reader: readerNamed(reader), stalled, answer: answerOf(RESULT) };
  const draw = () =>
    source ? upstreamDetails(source, shown.upstream) : readerDetails(reader, shown.reader, stalled);
  const missingText = absence(source ? 'upstream' : 'reader', '');
  list(byId('peer'), source || reader ? [{ ...shown, missingText }] : [], () => 'peer', draw);
  // Below a long map, the choice would otherwise seem to have no effect.
  const choice = `${source}/${reader}`;
  if (choice !== chosen && (source || reader)) byId('peer').scrollIntoView({ block: 'nearest' });
  chosen = choice;
}

function upstreamDetails(name, upstream) {
  if (!upstream) return missing('upstream', name);
  const { url, types, from, last_contact: contact } = upstream;
  const feed = url ? el('span', { class: 'id' }, url) : "this service's own feed";
  const start = from === 'now' ? 'from when it joined' : 'from the beginning';
  return details(`Upstream ${name}`, [
    el('p', `Reads ${filter(types)} of `, feed, `, ${start}. `, lastContact(contact)),
    // The totals below count the stalled flows.
    ...upstreamTroubles({ ...upstream, parked_flows: 0, blocked_flows: 0 }).map(trouble),
  ]);
}

function readerDetails(name, reader, stalled) {
  if (!reader) return missing('reader', name);
  const { url, types, lag, last_contact: contact, stalled_flows: total } = reader;
  const flows = stalled ?? reader.stalled;
  const about = [
    el(
      'p',
      `Reads ${filter(types)}, and has ${plural(lag, 'event')} to fetch. `,
      lastContact(contact),
    ),
    url &&
      el('p', { class: 'quiet' }, 'Its consumer listens on ', el('span', { class: 'id' }, url)),
    ...readerTroubles(reader).map(trouble),
  ];
  return details(
    `Reader ${name}`,
    about,
    button(RESULT, deletion(reader)),
    answer(RESULT),
    flows.length > 0 ? table(['stalled flow', 'status', 'age'], flows.map(stallRow)) : '',
    total > flows.length
      ? el('p', { class: 'quiet' }, `Showing ${flows.length} of ${stalledAt(reader)}.`)
      : '',
  );
}

const details = (title, about, action, ...more) =>
  el(
    'section',
    el(
      'div',
      { class: 'standing' },
      el('div', { class: 'why' }, el('h2', title), about),
      action && el('div', { class: 'acts' }, action),
    ),
    more,
  );

const missing = (kind, name) =>
  el(
    'section',
    el('p', { class: 'why' }, absence(kind, `There is no ${kind} named ${name}.`)),
    answer(RESULT),
  );

const filter = types => (types ? `the flow types ${types.join(', ')}` : 'all permitted types');

const lastContact = at =>
  at ? el('span', 'Last contact ', ageOf(at), ' ago.') : 'No contact yet.';

const stallRow = stall =>
  el(
    'tr',
    { class: stall.cause },
    el('th', { scope: 'row' }, el('a', { href: link({ flow: stall.flow_id }) }, stall.flow_id)),
    el('td', { class: 'why' }, stallText(stall)),
    el('td', { class: 'for' }, ageOf(stall.since)),
  );

export const stallText = stall => [
  el('p', { class: 'look' }, `event ${count(stall.seq)}, ${stallCause(stall)}`),
  el('p', stall.detail ? `The reader reports: ${stall.detail}` : ''),
];

const deletion = ({ name }) => ({
  name: 'delete reader',
  service: 'producer',
  prepare: () => ({
    title: `Delete reader ${name}?`,
    effects: [
      `The producer forgets the progress of ${name}, and no wait, lag or alert includes it any more.`,
      'It no longer holds back retention, so the producer may delete events that it has not read.',
      'Its pending erasures are no longer tracked, and its inbox keeps the payloads that it has.',
      `If ${name} is still running, its next fetch adds it again.`,
    ],
    method: 'DELETE',
    path: path(name),
    body: {},
    told: () => ({ kind: 'told', text: `Reader ${name} is deleted.` }),
  }),
});
