// Loads the overview's subscriptions. Counting their backlogs is expensive, so a result is reused.
import { read } from './address.js';
import { get, host, items, ownSource } from './api.js';
import { hasRelay } from './network.js';
import { sample } from './plots.js';

const REUSE_MS = 2000;

/** Error groups read every failing flow, so they are reused for this many times as long as that took. */
const ERRORS_REUSE_FACTOR = 20;

const MAX_FAILING_FLOWS = 50;
const MAX_ACTIONS = 40;

let cached;
let errors;

/** Makes the next refresh show the effect of an operator action. */
export function invalidate() {
  cached = undefined;
  errors = undefined;
}

/** `{items, actions, own, failing}`, the last for the subscription that the address names. */
export async function subscriptions() {
  const all = await list();
  if (all.length === 0) return { items: [], actions: [] };
  const [{ sources }, id] = await Promise.all([get('api/consumer/sources'), ownSource()]);
  const listed = sources.map(({ name, source }) => name ?? source);
  // Beside upstreams, the first source is listed only once it is in use.
  const names = sources[0].name ? [undefined, ...listed] : listed;
  // An unnamed first source may be any producer's. With null, no source is known to be ours.
  const isFirst = id ? !names[0] && !names.includes(id) : names.length === 1;
  const own = !hasRelay() ? null : isFirst ? names[0] : (id ?? null);
  const chosen = all.find(({ name }) => name === read().subscription);
  return {
    items: all,
    actions: read().source ? [] : await operatorActions(names, own),
    own,
    failing: chosen && { name: chosen.name, items: await failingFlows(chosen, listed), errors: await errorsOf(chosen) },
  };
}

/** The listed flows of one source that have misses, as `{flow_id}`. */
export const missedFlows = (subscriptions, source) =>
  subscriptions
    .flatMap(({ incidents = [] }) => incidents)
    .filter(incident => incident.source === source)
    .flatMap(({ flows }) => flows);

/** Nothing if no flow fails. */
async function errorsOf({ name, last_error: last }) {
  if (!last) return undefined;
  if (errors?.name !== name || performance.now() > errors.until) {
    const start = performance.now();
    const groups = await get(`api/consumer/subscriptions/${encodeURIComponent(name)}/errors`).catch(
      trouble => ({ items: [], trouble: trouble.message }),
    );
    const now = performance.now();
    errors = { name, groups, until: now + Math.max(REUSE_MS, (now - start) * ERRORS_REUSE_FACTOR) };
  }
  return errors.groups;
}

/** Pauses and resumes are stored with the first source, retries and skips with their flow's. */
async function operatorActions(sources, own) {
  const isFirst = (source, index) => index === 0 && (source || host() === 'node');
  const wanted = sources.filter((source, index) => source === own || isFirst(source, index));
  const lists = wanted.map(async source =>
    (await items('consumer/acts', source ? { source } : {}, MAX_ACTIONS)).filter(
      action => action.subscription && (source === own || !action.flow_id),
    ),
  );
  return (await Promise.all(lists)).flat();
}

function list() {
  if (!cached || performance.now() > cached.until) {
    const entry = { until: Infinity };
    entry.items = get('api/consumer/subscriptions')
      .then(sample)
      .then(({ items }) => (items.some(({ missed }) => missed) ? withIncidents(items) : items))
      .finally(() => (entry.until = performance.now() + REUSE_MS));
    cached = entry;
  }
  return cached.items;
}

/** The counts are still shown if the incidents cannot be loaded. */
async function withIncidents(all) {
  const { items } = await get('api/consumer/missed').catch(() => ({ items: [] }));
  return all.map(each => ({
    ...each,
    incidents: items.filter(({ subscription }) => subscription === each.name),
  }));
}

async function failingFlows({ name }, sources) {
  const path = `consumer/subscriptions/${encodeURIComponent(name)}/flows`;
  const found = [];
  for (const source of sources) {
    found.push(...(await items(path, source ? { source } : {}, MAX_FAILING_FLOWS - found.length)));
  }
  return found;
}
