// The buttons of a flow, and what came of them. An answer stays with its flow until it is put away.
import { mayOperate } from './access.js';
import { bad, offered } from './acts.js';
import { send, withOwnSource } from './api.js';
import { ask } from './ask.js';
import { el } from './dom.js';

const MOST_ANSWERS = 5;
const answers = new Map();

/** The flows that have an answer, the last one first. */
export const answered = () => [...answers.keys()].filter(key => typeof key === 'string').reverse();

export const answerOf = id => answers.get(id);

/** Forgets all answers. */
export const forget = () => answers.clear();

/** A button for each act that can work now. */
export const buttons = (flow, schemas) =>
  offered(flow, schemas).map(act => button(flow.flow_id, act));

/** The action's result is shown with the given flow. It is the consumer's unless it has a `service`. */
export const button = (id, act) =>
  mayOperate(act.service) ? el('button', { type: 'button', onclick: () => run(id, act) }, act.name) : '';

/** What came of the last act, with a button that puts it away. */
export function answer(id) {
  const told = answers.get(id);
  if (!told) return undefined;
  const away = { type: 'button', class: 'away', 'aria-label': 'Dismiss', onclick: () => keep(id) };
  return el(
    'p',
    { class: `answer ${told.kind}`, role: 'status' },
    told.text,
    el('button', away, '×'),
  );
}

let isAsking = false;

/** One act at a time is prepared and asked about, whatever else is pressed meanwhile. */
export async function run(id, act) {
  if (isAsking) return;
  isAsking = true;
  try {
    const prepared = { send, ...(await act.prepare()) };
    // The dialog shows the request as a command, which must name the source too.
    prepared.path = await withOwnSource(prepared.path);
    const wanted = await ask(act.name, prepared);
    if (wanted) carryOut(id, act, wanted, prepared);
  } catch (trouble) {
    keep(id, bad(`Action failed: ${trouble.message}`));
  } finally {
    isAsking = false;
  }
}

async function carryOut(id, act, wanted, prepared) {
  keep(id, { kind: 'asked', text: 'Request sent; waiting for the result …' });
  try {
    const showProgress = text => keep(id, { kind: 'asked', text });
    keep(id, prepared.told(await prepared.send(wanted, showProgress)));
  } catch (trouble) {
    if (trouble.body?.code === 'confirmation_required' && !isAsking) {
      keep(id);
      await run(id, confirmation(act, { ...prepared, ...wanted }, trouble));
      return;
    }
    // Without an answer, or after a failure of the service, it may have been done all the same.
    const isOpen = trouble.status === 0 || trouble.status >= 500;
    const what = isOpen ? 'Outcome unknown' : 'Action failed';
    keep(id, bad(`${what}: ${trouble.message}`));
  }
}

/** The same request with an explicit yes, after the service has said what it would repeat or drop. */
const confirmation = ({ name }, refused, { message }) => ({
  name: `${name} anyway`,
  prepare: () => ({
    ...refused,
    effects: [`Note that ${message.replace(/; to confirm.*/, '.')}`],
    options: '',
    body: { ...refused.body, force: true },
  }),
});

/** Keeps an answer, or none, and has the page drawn with it. */
function keep(id, answer) {
  answers.delete(id);
  if (answer) answers.set(id, answer);
  if (answers.size > MOST_ANSWERS) answers.delete(answers.keys().next().value);
  dispatchEvent(new Event('acted'));
}
