// The dialog before anything is done: what will happen, the same as a command, who and why.
import { byId, command, el, say } from './dom.js';

const dialog = byId('ask');
const actor = byId('ask-actor');
const reason = byId('ask-reason');
const preview = byId('ask-preview');
let prepared;

/** Asks whether to do a prepared act. Answers the request to send, or nothing where it was left. */
export async function ask(name, act) {
  prepared = act;
  say(byId('ask-title'), act.title);
  byId('ask-effects').replaceChildren(...act.effects.map(text => el('li', text)));
  say(byId('ask-yes'), name);
  byId('ask-options').replaceChildren(act.options ?? '');
  byId('ask-dry-run').hidden = !act.hasDryRun;
  preview.replaceChildren();
  actor.value = localStorage.getItem('actor') ?? '';
  reason.value = act.body?.reason ?? '';
  showCommand();
  dialog.returnValue = '';
  dialog.showModal();
  (actor.value ? reason : actor).focus();
  await new Promise(done => dialog.addEventListener('close', done, { once: true }));
  if (dialog.returnValue !== 'yes') return undefined;
  localStorage.setItem('actor', actor.value);
  return request();
}

function request(extra) {
  const { method, path, body } = prepared;
  return { method, path, body: { ...body, actor: actor.value, reason: reason.value, ...extra } };
}

async function dryRun() {
  if (!actor.form.reportValidity()) return;
  // Each run has its own element, so that a late response cannot appear under another request.
  const result = el('p', { class: 'answer asked' }, 'Waiting for the dry run …');
  preview.replaceChildren(result);
  const { send, told } = prepared;
  try {
    say(result, `Dry run, nothing changed. ${told(await send(request({ dry_run: true }))).text}`);
  } catch (trouble) {
    result.className = 'answer trouble';
    say(result, `Dry run failed: ${trouble.message}`);
  }
}

function showCommand() {
  byId('ask-curl').replaceChildren(command(curl(request())));
}

/** A request as a command that can be pasted into a shell. */
export function curl({ method, path, body }) {
  const quoted = text => `'${text.replaceAll("'", `'\\''`)}'`;
  const url = new URL(path, document.baseURI).href;
  const type = quoted('Content-Type: application/json');
  return `curl -X ${method} -H ${type} -d ${quoted(JSON.stringify(body))} ${quoted(url)}`;
}

dialog.addEventListener('input', showCommand);
byId('ask-options').addEventListener('input', () => preview.replaceChildren());
byId('ask-options').addEventListener('change', () => {
  preview.replaceChildren();
  showCommand();
});
byId('ask-dry-run').addEventListener('click', dryRun);
byId('ask-no').addEventListener('click', () => dialog.close());
byId('ask-yes').value = 'yes';
