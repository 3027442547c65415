// The three lamps, what is wrong with a program, and how old is what can be seen.
import { get, host } from './api.js';
import { byId, el, list } from './dom.js';
import { ageOf, now, timeOfDay } from './words.js';

const producer = 'api/producer/health/ready';
const consumer = 'api/consumer/health/ready';

/** A node's own readiness would only repeat that of its producer and consumer. */
const programs = () =>
  host() === 'relay'
    ? { producer, relay: '../health/ready', consumer }
    : { [host()]: 'api/host', producer, consumer };
const lastSeen = new Map();

/** Asks all three how they are, and shows it. */
export async function showPrograms() {
  const states = await Promise.all(Object.entries(programs()).map(state));
  list(byId('lamps'), states, ({ name }) => name, lamp);
  const troubled = states.filter(({ trouble }) => trouble);
  list(byId('notices'), troubled, ({ name }) => name, notice);
}

async function state([name, path]) {
  try {
    await get(path);
    lastSeen.set(name, now());
    return { name, state: 'ready' };
  } catch ({ status, body, message }) {
    // All is asked by way of the host: without it nothing is known of the others.
    if (status === 0 && name !== host()) return { name, state: 'unknown' };
    const isSilent = status === 0 || body.code === 'no_answer';
    return isSilent
      ? {
          name,
          state: 'no response',
          trouble: `The ${name} is not responding.`,
          seen: lastSeen.get(name),
        }
      : { name, state: 'not ready', trouble: `The ${name} is not ready: ${message}` };
  }
}

const lamp = ({ name, state }) =>
  el('li', { class: state.replace(' ', '-') }, name, el('small', state));

const notice = ({ name, trouble, seen }) =>
  el(
    'li',
    trouble,
    seen ? [` ${name === host() ? 'The' : 'Its'} data on this page is `, ageOf(seen), ' old.'] : [],
  );

/** Says of when the answer is that is shown, and how old that is. */
export const showAsOf = asOf =>
  list(
    byId('as-of'),
    [asOf],
    () => 'as-of',
    () => el('span', `as of ${timeOfDay(asOf)} UTC, `, ageOf(asOf), ' ago'),
  );
