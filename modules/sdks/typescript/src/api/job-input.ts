import type { JobRequest } from './schemas.js';

const SCHEDULES = [
  'delay',
  'timestamp',
  'cron_expression',
  'interval',
  'fixed_delay',
  'rrule',
  'after',
  'manual',
] as const;

/** The fields of a job, with a `delay` that can also be a number of milliseconds. */
export type JobInput = Omit<JobRequest, 'delay'> & { delay?: string | number };

export function hasSchedule(job: JobInput): boolean {
  return SCHEDULES.some((field) => (job[field] ?? false) !== false);
}

/** Converts a numeric `delay` to a duration. The server rejects numbers, because their unit is ambiguous. */
export function withTextDelay(job: { delay?: unknown }): JobRequest {
  const delay = job?.delay;
  if (typeof delay !== 'number') {
    return job as JobRequest;
  }
  if (!(delay >= 0 && delay <= Number.MAX_SAFE_INTEGER)) {
    throw new RangeError(`delay is ${delay}; expected 0 or more milliseconds, or a duration such as "10m"`);
  }
  return { ...job, delay: `PT${Math.ceil(delay) / 1000}S` };
}
