// Narrows the list of flows: to those that need a look, by type, and by how the id begins.
import { changed, read } from './address.js';
import { byId, el, list } from './dom.js';

const CHOICES = { '': 'All', attention: 'Needs attention' };
const TYPING_MS = 250;
const input = byId('starts-with');
const select = byId('type');
let timer = 0;

/** Shows what is chosen by the address. */
export function showChoice(types) {
  showTypes(types);
  const { show = '', starts_with: beginning = '' } = read();
  const choices = Object.entries(CHOICES).map(([value, name]) => ({
    value,
    name,
    isCurrent: value === show,
  }));
  list(
    byId('shows'),
    choices,
    ({ name }) => name,
    ({ value, name, isCurrent }) =>
      el('a', { href: changed({ show: value }), 'aria-current': isCurrent && 'true' }, name),
  );
  if (document.activeElement !== input) {
    input.value = beginning;
  }
}

function showTypes(types) {
  const { type: chosen = '' } = read();
  const names = [...new Set(['', ...types.map(({ type }) => type), chosen])];
  list(select, names, String, name => el('option', { value: name }, name || 'All types'));
  select.value = chosen;
  select.hidden = names.length === 1;
}

/** Only the address is changed, which has the page look again. */
function find() {
  clearTimeout(timer);
  location.replace(changed({ starts_with: input.value.trim() }));
}

select.addEventListener('change', () => location.assign(changed({ type: select.value })));
input.addEventListener('input', () => {
  clearTimeout(timer);
  timer = setTimeout(find, TYPING_MS);
});
byId('find').addEventListener('submit', event => {
  event.preventDefault();
  find();
});
