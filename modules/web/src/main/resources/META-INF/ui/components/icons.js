// Line icons on a grid of 16 by 16. They are decorative, so each needs a label next to it.
import { html } from '../standalone.module.js';

/** @type {(x: number, y: number, r: number) => string} */
const circle = (x, y, r) => `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
const RING = circle(8, 8, 6.25);

const PATHS = {
  bars: 'M2 3.5h6M5 8h7M9 12.5h5',
  bolt: 'M9 1.5 3 9h4.5L7 14.5 13 7H8.5z',
  box: 'M8 1.5l6 3v7l-6 3-6-3v-7zM2 4.5l6 3 6-3M8 7.5v7',
  branch: 'M3.5 2v8.5a2 2 0 0 0 2 2H9M3.5 5.5H9M9 3.5h4.5v4H9zM9 10.5h4.5v4H9z',
  calendar: 'M2 3.5h12V14H2zM2 7h12M5 2v3M11 2v3',
  check: `${RING}M5.3 8.2l1.9 1.9 3.5-4`,
  chip: 'M4 4h8v8H4zM6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5',
  clock: `${RING}M8 4.5V8l2.3 1.5`,
  close: 'M4.5 4.5l7 7M11.5 4.5l-7 7',
  code: 'M5 4.5 1.5 8 5 11.5M11 4.5 14.5 8 11 11.5M9 3 7 13',
  cross: `${RING}M6 6l4 4M10 6l-4 4`,
  external: 'M6.5 3.5h-4v10h10v-4M9.5 2H14v4.5M14 2 8 8',
  folder: 'M1.5 3H6l1.5 2h7v8.5h-13z',
  grid: 'M2 2h4.5v6H2zM9.5 2H14v3H9.5zM2 11h4.5v3H2zM9.5 8H14v6H9.5z',
  key: `${circle(5, 11, 3)}M7.2 8.8 14 2M11.5 4.5l2 2`,
  layers: 'M8 2l6.5 3L8 8 1.5 5zM1.5 8.2l6.5 3 6.5-3M1.5 11.4l6.5 3 6.5-3',
  lock: 'M3 7h10v7H3zM5 7V5a3 3 0 0 1 6 0v2',
  minus: `${RING}M5.5 8h5`,
  moon: 'M6.5 2A6.2 6.2 0 1 0 14 9.5 5.6 5.6 0 0 1 6.5 2z',
  more: 'M5 6l3-3 3 3M5 10l3 3 3-3',
  page: 'M3 1.5h10v13H3zM5.5 5h5M5.5 8h5M5.5 11h3',
  pause: `${RING}M6.5 6v4M9.5 6v4`,
  play: `${RING}M6.7 5.7v4.6L10.4 8z`,
  retry: 'M13.6 9.5A5.8 5.8 0 1 1 13 5M13.5 1.8v3.7H9.8',
  search: `${circle(7, 7, 4.8)}M10.5 10.5 14 14`,
  servers: 'M2 2h12v4.8H2zM2 9.2h12V14H2zM4.5 4.4H5M4.5 11.6H5',
  warning: 'M8 2l6.5 11.5h-13zM8 6.5V9M8 11.2v.1',
};

/** @typedef {keyof typeof PATHS} IconName */

/** @type {(name: IconName) => View} */
export const icon = name =>
  html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
