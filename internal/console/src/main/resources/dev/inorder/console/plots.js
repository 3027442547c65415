// Plots each subscription's rate and lag since the page was opened.
import { el, svg } from './dom.js';
import { count, duration } from './words.js';

/** Beyond this many samples, every other one is dropped. */
const MAX_SAMPLES = 300;
const WIDTH = 100;
const HEIGHT = 20;

/** By name, the samples and the element. It is changed in place, so that its row is not redrawn. */
const plots = new Map();

export function plotOf(name) {
  if (!plots.has(name)) plots.set(name, { samples: [], element: el('div', { class: 'plots' }) });
  return plots.get(name).element;
}

/** Records a response of `GET /subscriptions`, and returns it. */
export function sample(response) {
  const at = performance.now();
  for (const name of plots.keys()) {
    if (!response.items.some(item => item.name === name)) plots.delete(name);
  }
  for (const { name, lag, arrived } of response.items) {
    plotOf(name);
    const plot = plots.get(name);
    if (plot.samples.length === MAX_SAMPLES) plot.samples = plot.samples.filter((_, i) => i % 2 === 0);
    plot.samples.push({ at, lag, arrived });
    draw(plot);
  }
  return response;
}

/** A replay raises the lag without any arrival. The rate is unknown then. */
const rates = samples =>
  samples
    .slice(1)
    .map(({ at, lag, arrived }, i) => {
      const before = samples[i];
      return { at, value: ((arrived - before.arrived - (lag - before.lag)) * 1000) / (at - before.at) };
    })
    .filter(({ value }) => value >= 0);

function draw({ samples, element }) {
  const span = { from: samples[0].at, to: samples.at(-1).at };
  const lags = samples.map(({ at, lag }) => ({ at, value: lag }));
  element.replaceChildren(line('lag', '', lags, span), line('rate', '/s', rates(samples), span));
}

function line(name, unit, points, { from, to }) {
  if (points.length === 0) return '';
  const top = Math.max(...points.map(({ value }) => value));
  const figure = value => count(Number(value.toFixed(value < 10 ? 1 : 0))) + unit;
  const now = figure(points.at(-1).value);
  const label = `${name}: now ${now}, at most ${figure(top)} in ${duration(to - from)}`;
  const place = ({ at, value }) => [(WIDTH * (at - from)) / (to - from || 1), HEIGHT * (1 - value / (top || 1))];
  const frame = { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' };
  return el(
    'p',
    { class: name, role: 'img', 'aria-label': label, title: label },
    svg('svg', frame, svg('polyline', { points: points.map(place).join(' ') })),
    el('small', `${name} ${now}`),
  );
}
