// A flow type's state diagram, with the states that a flow has reached at both services.
import { el, svg } from './dom.js';
import { layout } from './layout.js';
import { dayAndTime, now } from './words.js';

/**
 * `projection` is missing while the consumer has nothing of the flow, or does not respond. An
 * upstream's flow has no committed state here.
 */
export function diagram(definition, flow, projection) {
  if (!definition.states) {
    return el('p', { class: 'quiet' }, 'A free stream: any event may follow any other.');
  }
  const committed = flow.state;
  const applied = projection?.last_seq > 0 ? projection.state : undefined;
  const { nodes, edges, border, box } = layout(definition);
  const size = { viewBox: box.join(' '), width: box[2], height: box[3] };
  const picture = svg(
    'svg',
    { ...size, role: 'img', 'aria-label': `State diagram: ${edges.map(described).join('; ')}` },
    arrowhead(),
    edges.map(edge => transition(edge, committed ?? applied)),
    nodes.map(node => state(node, border, { committed, applied })),
  );
  return el(
    'figure',
    { class: 'diagram' },
    el('div', { tabindex: 0, 'data-scroll': 'diagram' }, picture),
    el(
      'figcaption',
      committed && el('span', { class: 'committed' }, `committed: ${committed}`),
      applied && el('span', { class: 'applied' }, `applied: ${applied}`),
      flow.due_at && timeout(flow.due_at),
    ),
  );
}

function timeout(due) {
  const word = Date.parse(due) < Date.parse(now()) ? 'overdue since' : 'due at';
  return el('span', { class: 'timeout' }, `timeout ${word} ${dayAndTime(due)} UTC`);
}

const described = ({ from, to, events }) => `${from.name} to ${to.name} on ${events.join(', ')}`;

function arrowhead() {
  const size = { markerWidth: 8, markerHeight: 8, markerUnits: 'userSpaceOnUse' };
  return svg(
    'marker',
    { id: 'arrowhead', refX: 8, refY: 4, orient: 'auto', ...size },
    svg('path', { d: 'M0 0L8 4L0 8Z' }),
  );
}

function transition(edge, current) {
  const { from, path, x, y, side, label } = edge;
  return svg(
    'g',
    { class: from.name === current ? 'transition legal' : 'transition' },
    svg('title', described(edge)),
    svg('path', { d: path, 'marker-end': 'url(#arrowhead)' }),
    svg('text', { x, y, 'text-anchor': side < 0 ? 'end' : 'start' }, label),
  );
}

function state({ name, label, y, height, final }, border, positions) {
  const ledgers = Object.keys(positions).filter(ledger => positions[ledger] === name);
  const outline = inset =>
    svg('rect', {
      x: inset - border,
      y: y + inset,
      width: 2 * (border - inset),
      height: height - 2 * inset,
      rx: 7 - inset,
    });
  return svg(
    'g',
    { class: ['node', ...ledgers].join(' ') },
    svg('title', final ? `${name} (final)` : name),
    outline(0),
    final ? outline(4) : '',
    svg('text', { y: y + height / 2 + 4, 'text-anchor': 'middle' }, label),
  );
}
