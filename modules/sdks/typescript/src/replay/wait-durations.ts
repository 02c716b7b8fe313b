import { types } from 'node:util';

/** The server's minimum for snoozes and timeouts. */
export const MIN_WAIT_MS = 1000;

const ISO_DATE = /^\d{4}-\d\d-\d\d/;
const UNIT_MS: Record<string, number> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };
const COMPUTED = /^(?:PT(?=.*[HMS]$)|P(?=.*D$))?(-?\d*\.?\d+(?:e[+-]?\d+)?) ?(ms|[smhd]|(?<=^P.*)[HMSD])$/;
/** Keeps `1.1s`, which is 1100.0000000000002 ms, from being rounded up. */
const TOLERANCE_MS = 1e-6;

/**
 * Returns a duration that the server accepts. A number is in milliseconds. A computed duration is rounded up to a
 * millisecond, and raised to `minMs`. Anything else, including one that is too long, is left for the server to judge.
 */
export function clampedDuration(duration: string | number, minMs: number): string {
  const [, amount, unit = ''] = COMPUTED.exec(typeof duration === 'number' ? `${duration}ms` : duration) ?? [];
  const exactMs = Number(amount) * (UNIT_MS[unit.toLowerCase()] ?? NaN);
  if (Number.isNaN(exactMs) || (typeof duration === 'string' && /^\d{1,9}$/.test(amount ?? '') && exactMs >= minMs)) {
    return String(duration);
  }
  return `PT${Math.max(minMs, Math.ceil(exactMs - TOLERANCE_MS)) / 1000}S`;
}

export type SleepEnd = { until: string; delay?: never } | { delay: string; until?: never };

/** Returns the field that ends a sleep at an instant, or after a duration of at least `minMs`. */
export function sleepEnd(end: string | number | Date, minMs: number): SleepEnd {
  if (types.isDate(end)) {
    return { until: end.toJSON() ?? String(end) };
  }
  return typeof end === 'string' && ISO_DATE.test(end) ? { until: end } : { delay: clampedDuration(end, minMs) };
}

/** Clamps the computed `delay` of a child. */
export function withClampedDelay<T extends { delay?: string | number | undefined }>(child: T): T {
  return child.delay == null ? child : { ...child, delay: clampedDuration(child.delay, 0) };
}
