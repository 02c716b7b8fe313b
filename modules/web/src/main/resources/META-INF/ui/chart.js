// A bar chart over time.
import { html } from './standalone.module.js';
import { count } from './format.js';

const TWO_DAYS_MS = 2 * 86_400_000;

/**
 * @typedef {object} Bar
 * @property {number} value
 * @property {number} [failed] the part of `value` that is drawn in red
 * @property {boolean} [peak] highlights the bar
 * @property {string} text the tooltip
 * @property {string} [href] the page that a click opens
 */

/** @type {(from: Date, to: Date, fraction: number) => string} a date for long ranges, otherwise a time */
function axisLabel(from, to, fraction) {
  const options = to - from > TWO_DAYS_MS
    ? { weekday: 'short', day: 'numeric', month: 'short' }
    : { hour: '2-digit', minute: '2-digit' };
  return new Intl.DateTimeFormat(undefined, options).format(Number(from) + (to - from) * fraction);
}

/** @param {{bars: Bar[], label: string, from: Date, to: Date}} props */
export function BarChart({ bars, label, from, to }) {
  const max = Math.max(1, ...bars.map(bar => bar.value));
  const width = 1_000 / Math.max(1, bars.length);
  const column = (i, value, classes) => {
    const height = value === 0 ? 0 : Math.max(2, value / max * 138);
    return html`<rect class=${classes} x=${(i + .1) * width} width=${width * .8} y=${149 - height} height=${height} />`;
  };
  return html`
    <div class="most">${count(bars.length ? max : 0)}</div>
    <svg class="chart" viewBox="0 0 1000 150" preserveAspectRatio="none" role="img" aria-label=${label}>
      <line class="grid" x1="0" y1="11" x2="1000" y2="11" vector-effect="non-scaling-stroke" />
      <line x1="0" y1="149.5" x2="1000" y2="149.5" vector-effect="non-scaling-stroke" />
      ${bars.map((bar, i) => html`
        <g>
          ${column(i, bar.value, bar.peak ? 'bar peak' : 'bar')}
          ${bar.failed > 0 && column(i, bar.failed, 'failed')}
          <rect class="hit" x=${i * width} width=${width} y="0" height="149"
            onClick=${() => bar.href && location.assign(bar.href)}><title>${bar.text}</title></rect>
        </g>`)}
    </svg>
    <div class="axis">${[0, 1, 2, 3, 4].map(i => html`<span>${axisLabel(from, to, i / 4)}</span>`)}</div>`;
}
