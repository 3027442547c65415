// Makes elements. Whatever comes from outside becomes text, never markup, and its invisible
// characters become escapes.
import { escaped } from './escape.js';

const TEXT_ATTRIBUTES = ['title', 'aria-label'];

/** An element with children, behind attributes and listeners (functions named `on...`) if any. */
export const el = (name, ...children) => fill(document.createElement(name), children);

/** The same for an SVG element. */
export const svg = (name, ...children) =>
  fill(document.createElementNS('http://www.w3.org/2000/svg', name), children);

function fill(element, children) {
  const attributes = children[0]?.constructor === Object ? children.shift() : {};
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      element.addEventListener(key.slice(2), value);
    } else if (value !== undefined && value !== false) {
      element.setAttribute(key, TEXT_ATTRIBUTES.includes(key) ? escaped(value) : value);
    }
  }
  const present = children.flat().filter(child => child !== undefined && child !== '');
  element.append(...present.map(child => (child instanceof Node ? child : escaped(String(child)))));
  return element;
}

/** A table of rows under a line of headings. */
export const table = (headings, rows, classes = 'listing') =>
  el(
    'table',
    { class: classes },
    el('thead', el('tr', headings.map(text => el('th', text)))),
    el('tbody', rows),
  );

export const byId = id => document.getElementById(id);

/** Sets a text only where it is another one, so that nothing is announced or selected anew. */
export function say(element, text) {
  if (element.textContent !== escaped(text)) {
    element.textContent = escaped(text);
  }
}

/**
 * Shows one child for each item. Only those whose item changed are drawn anew, and the keyboard's
 * place in them is kept.
 */
export function list(parent, items, key, draw) {
  const before = new Map([...parent.children].map(child => [child.dataset.key, child]));
  const wanted = new Set(items.map(item => String(key(item))));
  before.forEach((child, id) => wanted.has(id) || child.remove());
  items.forEach((item, index) => {
    const id = String(key(item));
    // Links in it are made from the address.
    const content = location.hash + JSON.stringify(item);
    let child = before.get(id);
    if (child?.content !== content) {
      const drawn = Object.assign(draw(item), { content });
      drawn.dataset.key = id;
      replace(child, drawn);
      child = drawn;
    }
    if (parent.children[index] !== child) {
      const focused = child.contains(document.activeElement) && document.activeElement;
      parent.insertBefore(child, parent.children[index] ?? null);
      if (focused) focused.focus();
    }
  });
}

function replace(old, drawn) {
  if (old) {
    const place = controls(old).indexOf(document.activeElement);
    const offsets = new Map(
      panes(old).map(pane => [pane.dataset.scroll, [pane.scrollLeft, pane.scrollTop]]),
    );
    old.replaceWith(drawn);
    panes(drawn).forEach(pane => pane.scrollTo(...(offsets.get(pane.dataset.scroll) ?? [0, 0])));
    controls(drawn)[place]?.focus({ preventScroll: true });
  }
}

const controls = element => [...element.querySelectorAll('a, button, summary, [tabindex]')];

const panes = element => [...element.querySelectorAll('[data-scroll]')];

/** A command to be pasted into a terminal, with a button that copies it. */
export function command(text) {
  const shown = el('pre', { tabindex: 0 }, text);
  const copy = el('button', { type: 'button', onclick: copied }, 'Copy');
  async function copied() {
    getSelection().selectAllChildren(shown);
    // Browsers have no clipboard for pages without TLS, but on loopback.
    await navigator.clipboard?.writeText(shown.textContent);
    copy.textContent = navigator.clipboard ? 'Copied' : 'Selected';
  }
  return el('div', { class: 'command' }, shown, copy);
}
