// The latest entries of all flows, and operator actions on subscriptions, the newest first.
import { link } from './address.js';
import { get } from './api.js';
import { byId, el, list } from './dom.js';
import { dayAndTime, timeOfDay } from './words.js';

const MOST = 40;

export const happenings = () => get(`api/producer/timeline?limit=${MOST}`);

export function showTimeline({ items }, actions = []) {
  const shown = [...items].reverse();
  for (const action of [...actions].reverse()) {
    const older = shown.findIndex(({ at }) => at <= action.at);
    shown.splice(older < 0 ? shown.length : older, 0, entry(action));
  }
  shown.splice(MOST);
  const key = ({ at, word, flow_id, seq, subscription }) =>
    `${at} ${word} ${flow_id} ${seq} ${subscription}`;
  list(byId('timeline'), shown.length > 0 ? shown : [{}], key, item =>
    item.at ? line(item) : nothing(),
  );
}

const entry = action => ({
  ...action,
  word: action.act,
  reason: `${action.flow_id ? `for ${action.subscription}, ` : ''}by ${action.actor}: ${action.reason}`,
});

const line = ({ at, word, flow_id: id, seq, subscription, reason }) =>
  el(
    'li',
    { class: word },
    el('time', { datetime: at, title: `${dayAndTime(at)} UTC` }, timeOfDay(at)),
    el('span', { class: 'word' }, word),
    el('span', id ? [el('a', { href: link({ flow: id }) }, id), ` ${seq ?? ''}`] : subscription),
    reason && el('span', { class: 'reason' }, reason),
  );

const nothing = () => el('li', { class: 'nothing' }, 'No activity since the producer started.');
