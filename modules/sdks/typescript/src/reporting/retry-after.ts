const DAY_MS = 86_400_000;
const MAX_MS = 30 * DAY_MS;
const UNIT_MS: Record<string, number> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: DAY_MS, w: 7 * DAY_MS };
const MAX_CHARACTERS = 64;
const SECONDS = /^-?\d+(\.\d+)?$/;
const UNITS = /^(-?\d+(\.\d+)? ?(ms|[smhdw]) ?)+$/i;
/** Before the T, an M would mean months. */
const ISO_DURATION = /^P(?=.*\d)(\d+W)?(\d+D)?(T(\d+H)?(\d+M)?(\d+(\.\d+)?S)?)?$/i;
const PART = /(-?\d+(?:\.\d+)?) ?(ms|[smhdw])/gi;
const DATE = /^[A-Z][a-z]+, .* GMT$|^\d{4}-\d\d-\d\dT.*(Z|[+-]\d\d:\d\d)$/;

/**
 * Converts the `retryAfter` of a failure to a duration that the server accepts, or returns undefined if it is unusable.
 * The value often comes from another service, and must not get the report rejected.
 */
export function retryDelay(value: unknown): string | undefined {
  const ms = retryDelayMs(value);
  return ms === undefined ? undefined : `PT${ms / 1000}S`;
}

export function retryDelayMs(value: unknown): number | undefined {
  const ms = milliseconds(value);
  return Number.isNaN(ms) ? undefined : Math.ceil(Math.min(Math.max(ms, 0), MAX_MS));
}

/** Returns the text to add to an error whose `retryAfter` is unusable, and otherwise an empty string. */
export function ignoredNote(retryAfter: unknown): string {
  if (retryAfter == null || retryDelayMs(retryAfter) !== undefined) {
    return '';
  }
  const shown = typeof retryAfter === 'string' || typeof retryAfter === 'number' ? retryAfter : typeof retryAfter;
  return ` (retryAfter "${shown}" was ignored; expected a duration, milliseconds or a Retry-After header)`;
}

/** Parses a duration such as `1h 30m` or `PT90M`. Anything else is NaN. */
export function durationMs(text: string): number {
  if (text.length > MAX_CHARACTERS || !(UNITS.test(text) || ISO_DURATION.test(text))) {
    return NaN;
  }
  const parts = [...text.matchAll(PART)];
  return parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * (UNIT_MS[unit.toLowerCase()] ?? NaN), 0);
}

function milliseconds(value: unknown): number {
  if (typeof value === 'number') {
    return value;
  }
  const text = typeof value === 'string' && value.length <= MAX_CHARACTERS ? value.trim() : '';
  if (SECONDS.test(text)) {
    return Number(text) * 1000;
  }
  return DATE.test(text) ? Date.parse(text) - Date.now() : durationMs(text);
}
