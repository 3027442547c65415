// The retention and what holds it back. The request reads old events, so it is sent only on demand.
import { link, read } from './address.js';
import { get } from './api.js';
import { byId, el } from './dom.js';
import { hasRelay } from './network.js';
import { ageOf, bytes, duration, plural } from './words.js';

const section = byId('retention');

/** Each load has its own element, so that a late response cannot replace a newer one. */
async function load() {
  const { source } = read();
  const services = source ? ['consumer'] : ['producer', ...(hasRelay() ? ['consumer'] : [])];
  const shown = el('div', el('p', { class: 'quiet' }, 'Loading …'));
  byId('retention-report').replaceChildren(shown);
  const reports = await Promise.all(services.map(service => report(service, source)));
  const note = 'Sizes count event bodies. PostgreSQL reuses freed space, but its files do not shrink.';
  shown.replaceChildren(
    ...reports,
    el('p', { class: 'quiet' }, note),
    el('button', { type: 'button', onclick: load }, 'Refresh'),
  );
}

async function report(service, source) {
  const title = el('h3', source ? `Events from ${source}` : `At the ${service}`);
  try {
    return el('div', title, described(await get(`api/${service}/retention`), source));
  } catch (trouble) {
    return el('div', title, el('p', `Could not load the retention: ${trouble.message}`));
  }
}

function described(found, source) {
  const { enabled, retention_seconds: seconds, due, held, next } = found;
  const amount = ({ events, bytes: size }) =>
    `${next ? 'at least ' : ''}${plural(events, 'event')} (${bytes(size)})`;
  const lines = [
    enabled
      ? `Events are kept for ${duration(seconds * 1000)}. Due for deletion: ${amount(due)}.`
      : 'Retention is off. To see what a period would delete, run ./inorder retention 30d.',
    `Deleted so far: ${plural(found.deleted_events, 'event')}.`,
    found.erasing_flows > 0 && `Unfinished: ${plural(found.erasing_flows, 'erasure')}.`,
    next && 'Only the oldest events were examined; ./inorder retention counts all.',
  ];
  return [
    ...lines.filter(Boolean).map(line => el('p', line)),
    ...held.map(hold => holdLine(hold, amount(hold), source)),
  ];
}

function holdLine({ holder, advice, oldest, flow_id: flow }, amount, source) {
  return el(
    'p',
    el('strong', `Held back by ${holder}: `),
    `${amount}. The oldest is `,
    oldest ? [ageOf(oldest), ' old, '] : [],
    'in flow ',
    el('a', { class: 'id', href: link({ source, flow }) }, flow),
    `. ${advice}`,
  );
}

/** It is closed whenever the address changes, since that may choose another source. */
export function offerRetention() {
  section.addEventListener('toggle', () => section.open && load());
  addEventListener('hashchange', () => (section.open = false));
}
