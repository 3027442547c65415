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
let hostVersion = '';

const TOO_OLD = 'is older than release 0.5, so this page may be wrong. Stop all services, and upgrade them together.';

/** Asks all three how they are, and shows it. */
export async function showPrograms() {
  const states = await Promise.all(Object.entries(programs()).map(state));
  hostVersion = states.find(({ name }) => name === host()).version ?? hostVersion;
  byId('version').textContent = hostVersion;
  const lamps = states.map(({ name, state, version }) => ({
    name,
    state,
    otherVersion: version === hostVersion ? undefined : version,
  }));
  list(byId('lamps'), lamps, ({ name }) => name, lamp);
  const troubled = states.filter(({ trouble }) => trouble);
  list(byId('notices'), troubled, ({ name }) => name, notice);
}

async function state([name, path]) {
  try {
    const { version } = await get(path);
    lastSeen.set(name, now());
    return version ? { name, state: 'ready', version } : { name, state: 'too old', trouble: `The ${name} ${TOO_OLD}` };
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
      : {
          name,
          state: 'not ready',
          trouble: `The ${name} is not ready: ${message}`,
          version: body.version,
        };
  }
}

/** A lamp names its service's version only if that differs from the host's. */
const lamp = ({ name, state, otherVersion }) =>
  el(
    'li',
    { class: state.replace(' ', '-') },
    name,
    otherVersion ? el('span', { class: 'version' }, otherVersion) : [],
    el('small', state),
  );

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
