// A bar chart over time. For keyboards and screen readers, it is a slider that reads out one bar at a time.
import { html, useState } from '../standalone.module.js';
import { count } from '../lib/format.js';

const TWO_DAYS_MS = 2 * 86_400_000;

/**
 * @typedef {object} Bar
 * @property {number} value
 * @property {number} [failed] the part of `value` that is drawn in red
 * @property {number} [upper] a larger value, which is drawn in a light color behind the bar
 * @property {boolean} [peak] highlights the bar
 * @property {string} text the bar's time and values
 * @property {string} [href] the page that a click or Enter opens
 */

/** @type {(from: Date, to: Date, fraction: number) => string} a date for long ranges, otherwise a time */
function axisLabel(from, to, fraction) {
  const length = Number(to) - Number(from);
  const at = new Date(Number(from) + length * fraction);
  return length > TWO_DAYS_MS
    ? at.toLocaleDateString(undefined, { day: 'numeric', month: 'short' })
    : at.toLocaleTimeString(undefined, { timeStyle: 'short' });
}

/**
 * @param {object} props
 * @param {Bar[]} props.bars
 * @param {string} props.label
 * @param {Date} props.from
 * @param {Date} props.to
 * @param {(value: number) => string} [props.format] formats the top of the scale
 */
export function BarChart({ bars, label, from, to, format = count }) {
  const [selected, setSelected] = useState(/** @type {number|null} */ (null));
  const index = Math.min(selected ?? Infinity, bars.length - 1);
  const max = Math.max(1, ...bars.map(bar => Math.max(bar.value, bar.upper ?? 0)));
  const width = 1_000 / bars.length;
  /** @type {(i: number, value: number|undefined, classes: string) => View} */
  const column = (i, value, classes) => {
    const height = Math.max(2, (value ?? 0) / max * 146);
    return value ? html`
      <rect class=${classes} x=${(i + .1) * width} width=${width * .8} y=${149 - height} height=${height} />` : null;
  };
  /** @param {Bar} bar */
  const open = ({ href }) => href && location.assign(href);
  /** @param {KeyboardEvent} event */
  const navigate = event => {
    const target = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: bars.length - 1 }[event.key];
    if (target !== undefined) {
      event.preventDefault();
      setSelected(Math.max(0, target));
    } else if (event.key === 'Enter') {
      open(bars[index]);
    }
  };
  return html`
    <div role="slider" tabindex="0" aria-label=${label} aria-valuemin="0" aria-valuemax=${bars.length - 1}
      aria-valuenow=${String(index)} aria-valuetext=${bars[index].text} onKeyDown=${navigate}
      onBlur=${() => setSelected(null)} onMouseLeave=${() => setSelected(null)}>
      <div class="axis"><span>${format(max)}</span><b>${selected !== null && bars[index].text}</b></div>
      <svg class="chart" viewBox="0 0 1000 150" preserveAspectRatio="none" aria-hidden="true">
        <line class="grid" x1="0" y1="3" x2="1000" y2="3" vector-effect="non-scaling-stroke" />
        <line x1="0" y1="149.5" x2="1000" y2="149.5" vector-effect="non-scaling-stroke" />
        ${bars.map((bar, i) => html`
          <g>
            ${column(i, bar.upper, 'upper')}${column(i, bar.value, bar.peak ? 'bar peak' : 'bar')}
            ${column(i, bar.failed, 'failed')}
            <rect class="hit ${selected !== null && i === index ? 'selected' : ''} ${bar.href ? 'link' : ''}"
              x=${i * width} width=${width} y="0" height="149" onMouseEnter=${() => setSelected(i)}
              onClick=${() => open(bar)} />
          </g>`)}
      </svg>
      <div class="axis">${[0, 1, 2, 3].map(i => html`<span>${axisLabel(from, to, i / 3)}</span>`)}</div>
    </div>`;
}

/** @type {(...entries: [color: string, label: string][]) => View} */
export const legend = (...entries) =>
  html`<small class="legend">${entries.map(([color, label]) => html`<span class=${color}>${label}</span>`)}</small>`;
