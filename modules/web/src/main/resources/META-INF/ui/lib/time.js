// Converts between instants and local times, including the times that a DST transition skips or repeats.

const DAY_MS = 86_400_000;

export const BROWSER_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone || 'UTC';

/** @type {Map<string, Intl.DateTimeFormat>} one per zone, because creating a formatter is slow */
const offsetFormats = new Map();

/** @type {(zone: string) => Intl.DateTimeFormat} throws a RangeError for an unknown zone */
function offsetFormat(zone) {
  const format = offsetFormats.get(zone)
    ?? new Intl.DateTimeFormat('en-US', { timeZone: zone, timeZoneName: 'longOffset' });
  offsetFormats.set(zone, format);
  return format;
}

/**
 * Returns the zone in which to display a job's times: its own if the browser supports it, otherwise the browser's.
 * @param {string} [zone]
 */
export function displayZone(zone) {
  try {
    offsetFormat(zone || BROWSER_ZONE);
    return zone || BROWSER_ZONE;
  } catch {
    return BROWSER_ZONE;
  }
}

/** @type {(instant: Date|number|string, zone: string) => string} such as UTC+02:00 */
export function offsetName(instant, zone) {
  const parts = offsetFormat(zone).formatToParts(new Date(instant));
  return parts.find(part => part.type === 'timeZoneName')?.value.replace('GMT', 'UTC') ?? 'UTC';
}

/** @type {(instant: Date|number|string, zone: string) => number} */
function offsetMs(instant, zone) {
  const name = offsetName(instant, zone);
  const [hours = 0, minutes = 0, seconds = 0] = name.match(/\d+/g)?.map(Number) || [];
  const sign = /^UTC[-−]/.test(name) ? -1 : 1;
  return sign * ((hours * 60 + minutes) * 60 + seconds) * 1_000;
}

/** @type {(instant: Date|number|string, zone: string) => string} such as 2030-12-25T02:30:00 */
export const localTime = (instant, zone) =>
  new Date(Number(new Date(instant)) + offsetMs(instant, zone)).toISOString().slice(0, 19);

/**
 * Returns the instants at which the clocks in a zone show a local time, earliest first. There are none if a DST
 * transition skips the time (or the text is invalid), and two if a transition repeats it.
 * @param {string} local such as 2030-12-25T02:30
 * @param {string} zone
 * @returns {Date[]}
 */
export function instantsAt(local, zone) {
  const asUtc = Date.parse(`${local}Z`);
  if (Number.isNaN(asUtc)) {
    return [];
  }
  const offsets = new Set([offsetMs(asUtc - DAY_MS, zone), offsetMs(asUtc + DAY_MS, zone)]);
  return [...offsets]
    .filter(offset => offsetMs(asUtc - offset, zone) === offset)
    .map(offset => new Date(asUtc - offset));
}

/** @type {(instant: Date|number|string, zone: string) => boolean} whether its local time occurs twice */
export const isRepeated = (instant, zone) => instantsAt(localTime(instant, zone), zone).length > 1;
