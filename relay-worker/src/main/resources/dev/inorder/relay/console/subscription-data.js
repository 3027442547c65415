// Loads the overview's subscriptions. Counting their backlogs is expensive, so a result is reused.
import { read } from './address.js';
import { get, items } from './api.js';

const REUSE_MS = 2000;
const UNSUPPORTED_REUSE_MS = 60_000;
const MAX_FAILING_FLOWS = 50;
const MAX_ACTIONS = 40;

let cached;

/** Makes the next refresh show the effect of an operator action. */
export function invalidate() {
  cached = undefined;
}

/** `{items, actions, sources, failing}`, the last for the subscription that the address names. */
export async function subscriptions() {
  const all = await list();
  if (all.length === 0) return { items: [], actions: [] };
  const [actions, { sources }] = await Promise.all([
    items('consumer/acts', {}, MAX_ACTIONS),
    get('api/consumer/sources'),
  ]);
  const names = sources.map(({ source }) => source);
  const chosen = all.find(({ name }) => name === read().subscription);
  return {
    items: all,
    actions: actions.filter(({ subscription }) => subscription),
    sources: names,
    failing: chosen && { name: chosen.name, items: await failingFlows(chosen, names) },
  };
}

function list() {
  if (!cached || performance.now() > cached.until) {
    const entry = { until: Infinity };
    let reuse = REUSE_MS;
    entry.items = get('api/consumer/subscriptions')
      .then(({ items }) => items)
      .catch(trouble => {
        // An older consumer does not have the route.
        if (trouble.status !== 404) throw trouble;
        reuse = UNSUPPORTED_REUSE_MS;
        return [];
      })
      .finally(() => (entry.until = performance.now() + reuse));
    cached = entry;
  }
  return cached.items;
}

async function failingFlows({ name }, sources) {
  const path = `consumer/subscriptions/${encodeURIComponent(name)}/flows`;
  const found = [];
  for (const source of sources) {
    found.push(...(await items(path, source ? { source } : {}, MAX_FAILING_FLOWS - found.length)));
  }
  return found;
}
