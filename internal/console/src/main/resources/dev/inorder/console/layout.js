// Lays out a state machine as a column of states. A transition to the next state goes straight
// down, other forward transitions pass on the right, and those that go back or stay on the left.
// Each has a horizontal line of its own for its label, so labels never overlap.

const LINE = 18;
const GAP = 36;
const LANE = 12;
const PADDING = 12;
const CHARACTER = 7.3; // of the 12px monospace font in diagram.css
const LONGEST_LABEL = 36;

const shortened = text =>
  text.length > LONGEST_LABEL ? `${text.slice(0, LONGEST_LABEL - 1)}…` : text;

const widthOf = items =>
  Math.max(0, ...items.map(({ label }) => label.length * CHARACTER + 2 * PADDING));

/** Reverse postorder, in which only the transitions that close a cycle point backwards. */
function ordered({ initial, states }) {
  const seen = new Set();
  const names = [];
  const targets = name => Object.values(states[name]?.on ?? {});
  function visit(name) {
    if (seen.has(name)) return;
    seen.add(name);
    // Dead ends are visited first, which puts them last.
    targets(name)
      .sort((a, b) => targets(a).length - targets(b).length)
      .forEach(visit);
    names.unshift(name);
  }
  visit(initial);
  return names;
}

/** One edge for all events that lead from a state to the same target. */
function edgesFrom(from, nodes) {
  const byTarget = Map.groupBy(Object.keys(from.on), event => from.on[event]);
  return [...byTarget].map(([target, names]) => {
    const to = nodes.find(({ name }) => name === target);
    const span = to.index - from.index;
    const side = Math.sign(span - 1);
    const events = named(names, from.after);
    return { from, to, events, label: shortened(events.join(', ')), side, span: Math.abs(span) };
  });
}

/** A timeout comes first, so that a long label does not hide it. */
function named(events, after) {
  const [duration, timed] = Object.entries(after ?? {})[0] ?? [];
  const others = events.filter(event => event !== timed);
  return events.includes(timed) ? [`${timed} after ${duration}`, ...others] : others;
}

/** Gives each edge of one side the innermost free lane, short edges first. */
function assignLanes(edges) {
  const lanes = [];
  for (const edge of edges.toSorted((a, b) => a.span - b.span)) {
    const [top, bottom] = [edge.from.index, edge.to.index].sort((a, b) => a - b);
    const free = lanes.findIndex(lane => lane.every(([a, b]) => b < top || a > bottom));
    edge.lane = free < 0 ? lanes.length : free;
    (lanes[edge.lane] ??= []).push([top, bottom]);
  }
}

/** The edge ends on one side of a state, from top to bottom, ordered so that they do not cross. */
function ports(node, edges) {
  const ends = edges.flatMap(edge => [
    ...(edge.from === node ? [{ edge, end: 'y1', other: edge.to }] : []),
    ...(edge.to === node ? [{ edge, end: 'y2', other: edge.from }] : []),
  ]);
  const rank = ({ edge, other }) => Math.sign(other.index - node.index) / (edge.lane + 1);
  return ends.sort((a, b) => rank(a) - rank(b));
}

function stack(nodes, sides) {
  let y = 0;
  for (const node of nodes) {
    const both = sides.map(edges => ports(node, edges));
    node.y = y;
    node.height = Math.max(1, ...both.map(ends => ends.length)) * LINE + PADDING;
    for (const ends of both) {
      const first = y + (node.height - (ends.length - 1) * LINE) / 2;
      ends.forEach(({ edge, end }, i) => (edge[end] = first + i * LINE));
    }
    y += node.height + GAP;
  }
  return y - GAP;
}

/** Adds an edge's path, the position of its label, and how far out it reaches. */
function routed(edge, border, labelWidth) {
  const { from, to, side, lane, y1, y2 } = edge;
  if (side === 0) {
    const path = `M0 ${from.y + from.height}V${to.y}`;
    return { ...edge, path, x: 8, y: to.y - GAP / 2 + 3, reach: widthOf([edge]) };
  }
  const reach = side * (border + labelWidth + lane * LANE);
  const path = `M${side * border} ${y1}H${reach}V${y2}H${side * border}`;
  return { ...edge, path, x: side * (border + PADDING), y: y1 - 4, reach };
}

/** The states are centred on x = 0; `box` is the SVG view box around everything. */
export function layout(definition) {
  const nodes = ordered(definition).map((name, index) => {
    const { on, after, final } = definition.states[name] ?? {};
    return { name, label: shortened(name), index, on: on ?? {}, after, final };
  });
  const all = nodes.flatMap(node => edgesFrom(node, nodes));
  const [back, down, forward] = [-1, 0, 1].map(side => all.filter(edge => edge.side === side));
  [back, forward].forEach(assignLanes);
  const height = stack(nodes, [back, forward]);
  const border = widthOf(nodes) / 2 + PADDING;
  const leftLabels = widthOf(back);
  const rightLabels = Math.max(widthOf(forward), widthOf(down) - border);
  const edges = all.map(edge => routed(edge, border, edge.side < 0 ? leftLabels : rightLabels));
  const xs = [-border, border, ...edges.map(({ reach }) => reach)];
  const left = Math.min(...xs) - PADDING;
  const box = [left, -PADDING, Math.max(...xs) + PADDING - left, height + 2 * PADDING];
  return { nodes, edges, border, box };
}
