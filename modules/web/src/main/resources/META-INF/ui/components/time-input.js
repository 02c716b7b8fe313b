// An input for a local date and time that resolves to exactly one instant.
import { html } from '../standalone.module.js';
import { instantsAt, localTime, offsetName } from '../lib/time.js';

/**
 * @typedef {object} TimeValue
 * @property {string} local the text of the datetime-local input
 * @property {number} pass for a repeated local time: 0 before the DST transition, 1 after it
 */

/** @type {(instant: Date|number|string, zone: string) => TimeValue} drops the milliseconds */
export function timeValue(instant, zone) {
  const local = localTime(instant, zone);
  const [, second] = instantsAt(local, zone);
  return { local, pass: second && second <= new Date(instant) ? 1 : 0 };
}

/** @type {(value: TimeValue, zone: string) => Date|undefined} undefined if the local time doesn't exist */
export function instantOf({ local, pass }, zone) {
  const instants = instantsAt(local, zone);
  return instants[pass] || instants[0];
}

/** @type {(value: TimeValue, zone: string) => string} why `instantOf` returned undefined */
export const invalidTimeMessage = ({ local }, zone) => local
  ? `${local.replace('T', ' ')} doesn't exist in ${zone} because of a daylight saving time transition.`
  : 'Enter a date and time.';

/** @type {(local: string) => string} the input omits zero seconds, which would make an unchanged time look edited */
const withSeconds = local => local.replace(/T\d\d:\d\d$/, '$&:00');

/** @param {{value: TimeValue, zone: string, onChange: (value: TimeValue) => void}} props and attributes of the input */
export function TimeInput({ value, zone, onChange, ...attributes }) {
  const instants = instantsAt(value.local, zone);
  return html`
    <input type="datetime-local" step="1" max="9999-12-31T23:59:59" value=${value.local} ...${attributes}
      onInput=${event => onChange({ ...value, local: withSeconds(event.target.value) })} />
    ${instants.length > 1 && html`
      <select aria-label="This time occurs twice" value=${value.pass}
        onChange=${event => onChange({ ...value, pass: Number(event.target.value) })}>
        ${['Before', 'After'].map((side, pass) => html`
          <option value=${pass}>${side} the DST transition (${offsetName(instants[pass], zone)})</option>`)}
      </select>`}`;
}
