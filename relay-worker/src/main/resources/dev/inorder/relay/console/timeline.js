// The last happenings of all flows, the newest first.
import { link } from './address.js';
import { get } from './api.js';
import { byId, el, list } from './dom.js';
import { timeOfDay } from './words.js';

const MOST = 40;

export const happenings = () => get(`api/producer/timeline?limit=${MOST}`);

export function showTimeline({ items }) {
  const shown = [...items].reverse();
  const key = ({ at, word, flow_id, seq }) => `${at} ${word} ${flow_id} ${seq}`;
  list(byId('timeline'), shown.length > 0 ? shown : [{}], key, item =>
    item.at ? line(item) : nothing(),
  );
}

const line = ({ at, word, flow_id: id, seq, reason }) =>
  el(
    'li',
    { class: word },
    el('time', { datetime: at }, timeOfDay(at)),
    el('span', { class: 'word' }, word),
    el('span', el('a', { href: link({ flow: id }) }, id), ` ${seq ?? ''}`),
    reason && el('span', { class: 'reason' }, reason),
  );

const nothing = () => el('li', { class: 'nothing' }, 'No activity since the producer started.');
