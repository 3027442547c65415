// A subscription's failing flows by their error, and the actions on many of them.
import { Trouble, send } from './api.js';
import { button } from './doing.js';
import { byId, el, list, say } from './dom.js';
import { action, told } from './subscription-actions.js';
import { invalidate } from './subscription-data.js';
import { count, dayAndTime, plural } from './words.js';

/** Each group keeps its first example, so that a stack trace stays while somebody reads it. */
let examples = new Map();

/** `result` is the key under which the outcome of an action is shown. */
export function showErrorGroups(subscription, errors, result) {
  const groups = errors?.items ?? [];
  examples = new Map(groups.map(({ group, latest }) => [group, examples.get(group) ?? latest[0]]));
  const { name, state } = subscription;
  const parts = groups.flatMap(group => [
    { key: group.group, group: { ...group, latest: undefined }, subscription: { name, state } },
    { key: `${group.group} example`, example: examples.get(group.group) },
  ]);
  const draw = part => (part.example ? example(part.example) : heading(part, result));
  list(byId('error-groups'), parts, ({ key }) => key, draw);
  const others = errors?.failing_flows - groups.reduce((sum, { flows }) => sum + flows, 0);
  const notes = [
    errors?.trouble && `Could not group the errors: ${errors.trouble}`,
    others > 0 && `${plural(others, 'flow')} with other errors are not grouped.`,
    errors?.counted_all === false && `Only the first ${count(errors.failing_flows)} flows are counted.`,
  ];
  say(byId('error-note'), notes.filter(Boolean).join(' '));
}

const heading = ({ subscription, group }, result) =>
  el(
    'div',
    { class: 'group' },
    el(
      'div',
      el('p', el('strong', plural(group.flows, 'flow')), ' ', el('span', { class: 'error' }, group.pattern)),
      el('small', `First failure at ${dayAndTime(group.first_at)}, last at ${dayAndTime(group.last_at)} UTC`),
    ),
    el('div', { class: 'acts' }, [retryMany, skipGroup].map(act => button(result, act(subscription, group)))),
  );

const example = ({ flow_id: id, seq, error }) =>
  el('div', { class: 'example' }, el('small', `For example, event ${count(seq)} of flow ${id}:`), stackTrace(error));

/** Only the line breaks and the indentation are kept. Other invisible characters become escapes. */
export const stackTrace = text =>
  el(
    'pre',
    { class: 'error', tabindex: 0, 'data-scroll': 'trace' },
    text.split(/\r?\n/).map(line => el('div', line.replaceAll('\t', '  ') || ' ')),
  );

/** Without a group, it covers all failing flows. */
export function retryMany({ name, state }, group) {
  const later = { paused: ' once it is resumed', down: ' once its endpoint is back' }[state] ?? '';
  return action(group ? 'retry group' : 'retry all', name, 'retry', {
    title: `Retry ${group ? 'the flows of this group' : 'all failing flows'} for ${name}?`,
    effects: [
      ...(group ? [`Their error is: ${group.pattern}`] : []),
      `Their backoffs end, and ${name} gets their failed events again${later}.`,
      'No event is skipped. A flow that fails again keeps waiting.',
    ],
    body: { group: group?.group },
    hasDryRun: true,
    send: sendAllSteps,
    told: ({ dry_run: isDryRun, flows, done = 0 }) =>
      told(`${isDryRun ? 'Would retry' : 'Retrying'} ${plural(isDryRun ? flows : done, 'flow')} for ${name}.`),
  });
}

/** The request names the plan of a dry run, so it is refused if the group has changed since. */
const skipGroup = ({ name }, { group, pattern }) => ({
  name: 'skip group',
  async prepare() {
    const request = action('skip group', name, 'skip').prepare();
    const preview = { group, dry_run: true, actor: 'console', reason: 'preview' };
    const { flows, plan } = await send({ ...request, body: preview });
    return {
      ...request,
      title: `Skip the failed event of ${plural(flows, 'flow')} for ${name}?`,
      effects: [
        `A dry run has just counted ${plural(flows, 'flow')} with the error: ${pattern}`,
        `These events will never be delivered to ${name}, unless you replay them. Each flow's later events follow.`,
        'Nothing is skipped if the group has other events by now.',
      ],
      body: { group, plan },
      send: sendAllSteps,
      told({ done = 0 }) {
        const left = flows > done ? ` The other ${count(flows - done)} were being tried, or had failed again. Pause the subscription to skip them.` : '';
        return told(`Skipped ${plural(done, 'event')} for ${name}.${left}`);
      },
    };
  },
});

/** Each request does about a second of the work. */
async function sendAllSteps(request, showProgress) {
  let step = await send(request).finally(invalidate);
  while (step.next_cursor) {
    const progress = `${count(step.done)} of ${plural(step.flows, 'flow')}`;
    showProgress(`${progress} are done. Keep this page open …`);
    step = await send({ ...request, body: { ...request.body, cursor: step.next_cursor } }).catch(trouble => {
      throw new Trouble(0, { detail: `${trouble.message} (after ${progress})` });
    });
  }
  invalidate();
  return step;
}
