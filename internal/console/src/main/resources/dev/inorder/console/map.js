// The map: upstreams, this service and its readers, with the lag on each edge.
import { link, read } from './address.js';
import { byId, el, list } from './dom.js';
import { absence, hasMap, hasRelay, network, readerTroubles, upstreamTroubles } from './network.js';
import { ageOf, count, duration, plural } from './words.js';

/** A longer list is folded behind this many entries. */
const UNFOLDED = 5;
const LEVELS = ['blocked', 'gap', undefined];

/** The lists that the user has unfolded. */
const unfolded = new Set();

/**
 * A relay's producer and consumer are different services, so each gets a map of its own.
 *
 * @returns whether something needs attention
 */
export function showMap(producer) {
  const upstreams = network.upstreams.items.map(upstream);
  const readers = network.readers.items.map(reader);
  const { name } = network.readers;
  const maps = hasRelay()
    ? [
        { name: name ?? 'producer', role: 'producer', readers: [relay(producer), ...readers] },
        upstreams.length > 0 && { name: consumerName(), role: 'consumer', upstreams },
      ]
    : [{ name: name ?? 'this service', role: 'this service', upstreams, readers }];
  byId('map').hidden = !hasMap();
  const unknown = ['upstream', 'reader'].map(kind => absence(kind, ''));
  const shown = hasMap() ? maps.filter(Boolean).map(map => ({ ...map, unknown })) : [];
  list(byId('maps'), shown, ({ role }) => role, draw);
  return [...upstreams, ...readers].some(({ troubles }) => troubles.length > 0);
}

const byName = (a, b) => a.name.localeCompare(b.name, 'en', { numeric: true });

/** An edge has room for about nine characters. */
const short = lag =>
  lag < 1_000_000 ? count(lag) : lag.toLocaleString('en', { notation: 'compact' });

const consumerName = () => network.upstreams.name ?? 'consumer';

const upstream = item => ({
  name: item.name,
  address: { source: item.name },
  isCurrent: read().source === item.name,
  note: [item.url ? '' : 'own feed', ...(item.types ?? [])],
  // Without contact, nothing is known of what the upstream has committed since.
  lag: item.state === 'reading' ? short(item.lag) : item.lag > 0 ? `${short(item.lag)}+` : '?',
  troubles: upstreamTroubles(item),
});

const reader = item => ({
  name: item.name,
  address: { reader: item.name },
  isCurrent: read().reader === item.name,
  note: item.types ?? [],
  lag: short(item.lag),
  troubles: readerTroubles(item),
});

function relay(producer) {
  const { silent_since: since, failure: cause } = producer?.relay ?? {};
  return {
    name: consumerName(),
    address: { show: 'to_send' },
    isPinned: true,
    note: ['by relay'],
    lag: producer ? count(producer.events.to_send, producer.counted_up_to) : '?',
    troubles:
      cause || since
        ? [{ level: 'blocked', word: cause ? 'failing' : 'silent', since, cause }]
        : [],
  };
}

function draw({ name, role, upstreams, readers }) {
  const { source, reader: chosen } = read();
  const isCurrent = role !== 'consumer' && !source && !chosen;
  const self = el(
    'a',
    { class: 'box', href: '#', 'aria-current': isCurrent && 'true' },
    el('strong', name),
    el('small', name === role ? '' : role),
  );
  return el(
    'div',
    { class: 'map' },
    upstreams && side('upstream', upstreams, 'This service reads no feed.'),
    el(
      'div',
      { class: `self${upstreams?.length ? ' fed' : ''}${readers?.length ? ' read' : ''}` },
      self,
    ),
    readers && side('reader', readers, 'No service has fetched from this one yet.'),
  );
}

function side(kind, peers, whenEmpty) {
  const rank = ({ troubles }) => LEVELS.indexOf(troubles[0]?.level);
  const sorted = peers.toSorted((a, b) => rank(a) - rank(b) || byName(a, b));
  const isFolded = (peer, index) =>
    peers.length > UNFOLDED + 1 && index >= UNFOLDED && !peer.isCurrent && !peer.isPinned;
  const folded = sorted.filter(isFolded);
  const entries = sorted.map(peer => entry(peer, folded.includes(peer)));
  return el(
    'div',
    { class: `side ${kind}s${unfolded.has(kind) ? ' unfolded' : ''}` },
    el('h3', { class: 'quiet' }, plural(peers.filter(({ isPinned }) => !isPinned).length, kind)),
    peers.length === 0 ? el('p', { class: 'quiet' }, absence(kind, whenEmpty)) : el('ul', entries),
    folded.length > 0 ? toggle(kind, folded) : '',
  );
}

function toggle(kind, folded) {
  const troubled = folded.filter(({ troubles }) => troubles.length > 0).length;
  const health = troubled > 0 ? `${count(troubled)} with problems` : 'all healthy';
  const text = () => (unfolded.has(kind) ? 'Show fewer' : `Show ${folded.length} more (${health})`);
  function onclick({ currentTarget: button }) {
    const isOpen = button.parentElement.classList.toggle('unfolded');
    unfolded[isOpen ? 'add' : 'delete'](kind);
    button.ariaExpanded = isOpen;
    button.textContent = text();
    if (isOpen) button.parentElement.querySelector('.folded a').focus();
    else button.scrollIntoView({ block: 'nearest' });
  }
  return el(
    'button',
    { type: 'button', 'aria-expanded': String(unfolded.has(kind)), onclick },
    text(),
  );
}

function entry({ name, address, isCurrent, note, lag, troubles }, isFolded) {
  return el(
    'li',
    {
      class: [troubles[0]?.level, isFolded && 'folded'].filter(Boolean).join(' '),
      'data-name': name,
    },
    el(
      'a',
      { class: 'box', href: link(address), 'aria-current': isCurrent && 'true' },
      el('strong', name),
      ' ',
      el('small', note.filter(Boolean).join(', ')),
      troubles.map(trouble),
    ),
    el('span', { class: 'edge' }, `lag ${lag}`),
  );
}

export const trouble = ({ level, word, since, behind, cause }) =>
  el(
    'span',
    { class: `trouble ${level}` },
    el('b', word, since ? [' for ', ageOf(since)] : [], behind && ` by ${duration(behind * 1000)}`),
    cause && [' ', el('span', { class: 'cause', title: cause }, cause)],
  );
