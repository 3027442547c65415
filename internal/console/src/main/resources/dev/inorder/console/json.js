// User data stays JSON text from the response to the screen, because JSON.parse would round long
// numbers, drop trailing zeros and reorder members whose names are numbers.
import { el } from './dom.js';
import { escaped } from './escape.js';
import { count } from './words.js';

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\}|\[\]|[{}[\],:]|[^\s"{}[\],:]+/g;
const USER_DATA = ['"payload"', '"data"'];
const NESTING = { '{': 1, '[': 1, '}': -1, ']': -1 };
const LONGEST_UNFOLDED = 1000;

/** The keys of the large documents that the user has unfolded. */
const unfolded = new Set();
addEventListener('hashchange', () => unfolded.clear());

/** Like JSON.parse, but the value of a member `payload` or `data` becomes its JSON text. */
export function parseKeepingData(text) {
  const kept = [];
  let start = 0;
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (kept.at(-1) === ':' && USER_DATA.includes(kept.at(-2))) {
      if (depth === 0) start = index;
      depth += NESTING[token] ?? 0;
      if (depth === 0) kept.push(JSON.stringify(text.slice(start, index + token.length)));
    } else {
      kept.push(token);
    }
  }
  return JSON.parse(kept.join(''));
}

export function indented(text) {
  let depth = 0;
  const newline = () => '\n' + '  '.repeat(depth);
  return text.replace(TOKEN, token => {
    const change = NESTING[token] ?? 0;
    depth += change;
    if (change > 0 || token === ',') return token + newline();
    if (change < 0) return newline() + token;
    return token === ':' ? ': ' : escaped(token);
  });
}

/** JSON text, indented. A large document is folded, and formatted only when it is unfolded. */
export const formatted = (text, key) => block(text, key, 'JSON', indented);

/** Stored text that need not be valid JSON. */
export const verbatim = (text, key) => block(text, key, 'text', escaped);

function block(text, key, format, render) {
  const draw = () =>
    el('pre', { class: 'json', tabindex: 0, 'data-scroll': key }, new Text(render(text)));
  if (text.length <= LONGEST_UNFOLDED) return draw();
  return folded(`${count(new Blob([text]).size)} bytes of ${format}`, key, draw);
}

/** Content that is drawn when the user unfolds it, and stays unfolded across refreshes. */
export function folded(summary, key, draw) {
  function ontoggle({ target }) {
    unfolded[target.open ? 'add' : 'delete'](key);
    if (target.open && target.children.length === 1) target.append(draw());
  }
  const open = unfolded.has(key);
  return el('details', { open, ontoggle }, el('summary', summary), open ? draw() : '');
}
