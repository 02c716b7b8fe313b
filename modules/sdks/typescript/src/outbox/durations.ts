import { inspect } from 'node:util';

const MAX_LENGTH = 64;
const MAX_DELAY_MS = 3650 * 86_400_000;
const NUMBER = String.raw`(\d+(?:\.\d{1,9})?)`;
const UNITS = [
  'w|weeks?',
  'd|days?',
  'h|hrs?|hours?',
  'm|mins?|minutes?',
  's|secs?|seconds?',
  'ms|msecs?|millis|milliseconds?',
];
const UNIT_MS = [604_800_000, 86_400_000, 3_600_000, 60_000, 1000, 1];
const WORDS = UNITS.map((unit) => `(?:${NUMBER} *(?:${unit})(?![a-z])(?: *(?:,|and )? *(?=\\d))?)?`).join('');

/** The server's notations. The groups of each are the amounts of `UNITS`. */
const NOTATIONS = [
  new RegExp(`^(?=\\d)${WORDS}$`, 'i'),
  new RegExp('^P(?=T?\\d)(?:#W)?(?:#D)?(?:T(?:#H)?(?:#M)?(?:#S)?)?$'.replaceAll('#', NUMBER), 'i'),
  /^()(?:(\d+)(?:\.| days?, ))?(\d\d?):([0-5]\d):([0-5]\d(?:\.\d{1,9})?)$/,
];
const MINUTES_OR_MONTHS = /^\d+ *M$/;

/** Returns a duration's milliseconds, or undefined if it has none of the notations. */
export function parseMillis(duration: unknown): number | undefined {
  const text = typeof duration === 'string' && duration.length <= MAX_LENGTH ? duration.trim() : '';
  const amounts = NOTATIONS.map((notation) => notation.exec(text)).find(Boolean);
  if (!amounts || MINUTES_OR_MONTHS.test(text)) {
    return undefined;
  }
  return UNIT_MS.reduce((sum, unit, index) => sum + unit * Number(amounts[index + 1] ?? 0), 0);
}

/** Converts a job's `delay` to seconds, because the outbox's SQL functions don't parse durations. */
export function delaySeconds(delay: unknown): number {
  const millis = parseMillis(delay);
  if (millis === undefined || millis > MAX_DELAY_MS) {
    throw new RangeError(`delay is ${inspect(delay)}; expected a duration from 0 to 10 years, such as "10m" or "PT1H"`);
  }
  return Math.round(millis) / 1000;
}
