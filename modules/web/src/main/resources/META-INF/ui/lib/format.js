// Formats numbers, times and durations, in the browser's locale where Intl supports it.
import { BROWSER_ZONE, isRepeated, offsetName } from './time.js';

const numberFormat = new Intl.NumberFormat();
/** @type {Map<string, Intl.DateTimeFormat>} by style and zone, because creating a formatter is slow */
const dateFormats = new Map();
const relativeFormats = {
  long: new Intl.RelativeTimeFormat(undefined, { numeric: 'auto' }),
  narrow: new Intl.RelativeTimeFormat(undefined, { numeric: 'auto', style: 'narrow' }),
};
/** @type {[Intl.RelativeTimeFormatUnit, number][]} */
const UNITS = [['day', 86_400_000], ['hour', 3_600_000], ['minute', 60_000], ['second', 1_000]];
/** @type {[large: string, small: string, secondsPerSmall: number, smallPerLarge: number][]} */
const UNIT_PAIRS = [['d', 'h', 3_600, 24], ['h', 'min', 60, 60], ['min', 's', 1, 60]];

/** @type {(value: number) => string} */
export const count = value => numberFormat.format(value);

/** @type {(value: number, noun: string) => string} such as "1 job" or "2,000 jobs" */
export const plural = (value, noun) => `${count(value)} ${noun}${value === 1 ? '' : 's'}`;

/**
 * Formats a date and time. A local time that a DST transition repeats includes its UTC offset.
 * @param {Instant} instant
 * @param {string} [zone] a result of `displayZone`
 * @param {boolean} [withSeconds]
 */
export function dateTime(instant, zone = BROWSER_ZONE, withSeconds = false) {
  const timeStyle = withSeconds ? 'medium' : 'short';
  const format = dateFormats.get(timeStyle + zone)
    ?? new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle, timeZone: zone });
  dateFormats.set(timeStyle + zone, format);
  const text = format.format(new Date(instant));
  return isRepeated(instant, zone) ? `${text} (${offsetName(instant, zone)})` : text;
}

/**
 * Formats a time in the browser's zone, with the date only if it isn't today.
 * @param {Instant} instant
 */
export function timeOfDay(instant) {
  const date = new Date(instant);
  const isToday = date.toDateString() === new Date().toDateString();
  return isToday && !isRepeated(date, BROWSER_ZONE) ? date.toLocaleTimeString() : dateTime(date, BROWSER_ZONE, true);
}

/**
 * Formats a relative time, such as "in 3 minutes" or "yesterday".
 * @param {Instant} instant
 * @param {'long'|'narrow'} [style]
 */
export function relative(instant, style = 'long') {
  const millis = Number(new Date(instant)) - Date.now();
  const [unit, size] = UNITS.find(([, length]) => Math.abs(millis) >= length) || ['second', 1_000];
  return relativeFormats[style].format(Math.round(millis / size), unit);
}

/**
 * Formats a measured duration, such as "82 ms", "1.5 s" or "1 min 49 s".
 * @param {number} millis
 */
export function elapsed(millis) {
  if (millis < 1_000) {
    return `${Math.round(millis)} ms`;
  }
  const seconds = millis / 1_000;
  if (seconds < 59.95) {
    return `${seconds.toFixed(1)} s`;
  }
  const [large, small, unit, ratio] =
    UNIT_PAIRS.find(([, , size, per]) => seconds >= size * (per - .5)) ?? UNIT_PAIRS[2];
  const total = Math.round(seconds / unit);
  return `${count(Math.floor(total / ratio))} ${large}${total % ratio ? ` ${total % ratio} ${small}` : ''}`;
}

/**
 * Formats a size, such as "1.5 MiB".
 * @param {number} bytes
 */
export function byteSize(bytes) {
  const exponent = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const amount = Math.round(bytes / 1_024 ** exponent * 10) / 10;
  return exponent === 0 ? plural(bytes, 'byte') : `${count(amount)} ${'KMGT'[exponent - 1]}iB`;
}

/**
 * Formats a fraction as a percentage. It rounds down, so 100% means all.
 * @param {number} fraction
 */
export const percent = fraction => `${count(Math.floor(fraction * 1_000 + 1e-9) / 10)}%`;

/** @type {(name: string) => string} "Max attempts" for max_attempts */
export const humanize = name => name.charAt(0).toUpperCase() + name.slice(1).replaceAll('_', ' ');

/** @param {string} url */
export function hostOf(url) {
  try {
    return new URL(url).host;
  } catch {
    return url || '';
  }
}

const DURATION = /^P(?:(\d+)Y)?(?:(\d+)M)?(?:(\d+)W)?(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?)?$/;
const DURATION_UNITS = ['year', 'month', 'week', 'day', 'hour', 'minute', 'second'];

/**
 * Formats an ISO 8601 duration: "15 minutes" for PT15M.
 * @param {string} text
 */
export function duration(text) {
  const amounts = DURATION.exec(text || '')?.slice(1) || [];
  const parts = amounts.flatMap((amount, i) => amount ? [plural(Number(amount), DURATION_UNITS[i])] : []);
  return parts.join(' ') || text;
}

/** @type {(text: string) => string} "minute" for PT1M and "15 minutes" for PT15M, to follow "per" or "every" */
export const period = text => duration(text).replace(/^1 (\w+)$/, '$1');

/** @type {(rate: Api.QueueRate, noun: string) => string} such as "10 calls per minute" */
export const describeRate = ({ starts, per, burst }, noun) =>
  `${plural(starts, noun)} per ${period(per)}${burst ? ` (burst of ${count(burst)})` : ''}`;

/** @type {(text?: string) => string|undefined} formats the limits that a stored error quotes: "work_timeout PT1H" */
export const readableLimits = text => text?.replace(/(?<=_timeout |_max_age )PT[\d.HM]*\d[HMS]\b/g, duration);

/** @type {(text: string) => string} the server writes times in UTC, but the rest of the page uses the browser's zone */
export const inLocalTime = text =>
  text.replace(/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z/g, at => dateTime(at, undefined, true));

/** @type {(name: string) => string} quotes a name whose spaces a browser would hide */
export const exactName = name =>
  /^ | $| {2}|[^\S ]/.test(name) ? JSON.stringify(name).replaceAll(' ', '\u00a0') : name;
