// What the page's token may do. A service that has not told gets its buttons, and decides itself.
import { get } from './api.js';
import { byId } from './dom.js';

const ASK_AGAIN_MS = 60_000;

const access = {};
let askAt = 0;

/** Only the first request is waited for, because a silent service takes seconds. */
export async function loadAccess() {
  if (performance.now() < askAt) return;
  const isFirst = askAt === 0;
  askAt = performance.now() + ASK_AGAIN_MS;
  const asked = Promise.allSettled(['producer', 'consumer'].map(load));
  if (isFirst) await asked;
}

async function load(service) {
  access[service] = (await get(`api/${service}/access`)).roles.includes('operate');
  byId('read-only').hidden = mayOperate('producer') || mayOperate('consumer');
}

export const mayOperate = (service = 'consumer') => access[service] !== false;
