// Refuses a task's job that the server would reject, while the caller can still roll back. It doesn't ask the server,
// because a transaction must not wait for the cluster.

import { Buffer } from 'node:buffer';
import type { JobRequest } from '../api/schemas.js';
import { encodeRequest } from '../json/json.js';
import { checkCron } from './cron-check.js';
import { parseMillis } from './durations.js';
import { checkFields, invalid, isObject, keyword, numberOf } from './field-rules.js';

type Fields = Record<string, unknown>;

const MAX_PAYLOAD_BYTES = 262_144;
const MAX_PAYLOAD_LEVELS = 31;
const SCHEDULES = ['timestamp', 'delay', 'cron_expression', 'interval', 'fixed_delay', 'rrule', 'after', 'manual'];
const ABSENT = /^(manual="?false"?|timeout="PT0S"|webhook_headers=\{\}|exclude_calendars=\[\])$/i;
/** A replacement ignores these, so that it can be a changed copy of a job. */
const READ_ONLY =
  /^(namespace|cron_normalized|next|jitter_offset|status|next_due|last_outcome|consecutive_failures|health|retrying|next_attempt_at|sleeping|waiting_for|resumes_at|sleep_ended|catch_up_times|dropped_times|attempts_made|child_key|attempts_limit|created_at|updated_at|revision|paused|paused_until|resume_policy|reason|duplicate)$/;
const LOCAL_TIME = /^\s*\d{4}-\d\d-\d\d([T ][\d:.]+)?\s*$/;

export function checkJob({ payload, ...options }: JobRequest, replaces: boolean): void {
  checkPayload(encodeRequest(payload, true));
  const given = withoutDefaults(JSON.parse(encodeRequest(options)));
  const job = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== null));
  // The types of the original API make the server ignore some invalid fields.
  if (['unico', 'recurrente'].includes(keyword(job.type))) {
    return;
  }
  checkFields(Object.fromEntries(Object.entries(given).filter(([field]) => !(replaces && READ_ONLY.test(field)))));
  const schedule = scheduleOf(job);
  checkTimes(job);
  checkSchedule(job, schedule);
  checkJitter(job);
  checkExclusions(job, schedule);
  checkUnique(job, schedule);
  checkRetry(job);
}

function checkPayload(json: string): void {
  let bytes = Buffer.byteLength(json);
  let level = 0;
  let isInString = false;
  for (let index = 0; index < json.length; index++) {
    const character = json.charAt(index);
    if (character === '\\') {
      // The server takes six bytes for each control character.
      bytes += 'bfnrt'.includes(json.charAt(++index)) ? 4 : 0;
    } else if (character === '"') {
      isInString = !isInString;
    } else if (!isInString && (character === ']' || character === '}')) {
      level--;
    } else if (!isInString && (character === '[' || character === '{') && ++level > MAX_PAYLOAD_LEVELS) {
      throw new RangeError(`The payload is nested too deeply; expected at most ${MAX_PAYLOAD_LEVELS} levels`);
    }
  }
  if (bytes > MAX_PAYLOAD_BYTES) {
    throw new RangeError(`The payload has ${bytes} bytes as JSON; expected at most ${MAX_PAYLOAD_BYTES}`);
  }
}

/** Omits the values that the server treats as absent. */
function withoutDefaults(job: Fields): Fields {
  return Object.fromEntries(
    Object.entries(job).filter(([field, value]) => !ABSENT.test(`${field}=${JSON.stringify(value)}`)),
  );
}

function forbid(job: Fields, fields: string[], expected: string): void {
  const field = fields.find((each) => each in job);
  if (field) {
    throw invalid(field, job[field], expected);
  }
}

/** Returns the field that has the job's schedule. A delay counts as a timestamp. */
function scheduleOf(job: Fields): string {
  const type = keyword(job.type);
  const schedules = SCHEDULES.filter(
    (field) =>
      field in job &&
      !(field === 'delay' && job.after) &&
      // The timestamp is then the first execution.
      !(field === 'timestamp' && job.cron_expression && type === 'recurring'),
  );
  if (schedules.length !== 1) {
    throw invalid('The schedule', schedules, `exactly one of ${SCHEDULES.join(', ')}`);
  }
  const schedule = schedules[0] === 'delay' ? 'timestamp' : String(schedules[0]);
  if (!job.after && type === (schedule === 'timestamp' ? 'recurring' : 'onetime')) {
    throw invalid('type', job.type, `the type of a job with ${schedules[0]}`);
  }
  return schedule;
}

function checkTimes(job: Fields): void {
  for (const field of ['timestamp', 'anchor', 'start_date', 'last_date']) {
    const local = LOCAL_TIME.exec(String(job[field]));
    if (local && !job.time_zone) {
      throw invalid(field, job[field], 'an offset such as Z, or time_zone');
    }
    if (local && !local[1] && field === 'timestamp') {
      throw invalid(field, job[field], 'a date with a time');
    }
  }
  if (job.max_delay && (job.after || Number(parseMillis(job.max_delay)) < Number(parseMillis(job.delay)))) {
    throw invalid('max_delay', job.max_delay, `at least the delay, ${job.delay}, and no after`);
  }
}

function checkSchedule(job: Fields, schedule: string): void {
  if (!job.interval && !job.rrule) {
    forbid(job, ['anchor'], 'it only with interval or rrule');
  }
  if (job.after || job.manual) {
    forbid(job, ['start_date', 'last_date', 'max_occurrences', 'exclude'], `it only without ${schedule}`);
  } else if (!job.fixed_delay) {
    forbid(job, ['after_outcome'], 'it only with after');
  }
  if (schedule === 'timestamp') {
    const repeats = numberOf(job.max_occurrences) > 1 ? ['max_occurrences'] : [];
    forbid(job, ['pause_after_failures', ...repeats], 'it only for a recurring job');
  } else if ('timestamp' in job) {
    forbid(job, ['start_date'], 'it only without timestamp');
  }
  const { after } = job;
  if (Array.isArray(after) && (after.length === 0 || new Set([...after, job.id]).size <= after.length)) {
    throw invalid('after', after, 'the IDs of one or more other jobs, each listed once');
  }
  if (typeof job.cron_expression === 'string') {
    checkCron(job.cron_expression, keyword(job.cron_dialect ?? 'unix'));
  }
}

function checkJitter(job: Fields): void {
  const hasEveryGap = !['last_date', 'max_occurrences', 'exclude', 'exclude_calendars'].some((field) => field in job);
  if (hasEveryGap && Number(parseMillis(job.jitter)) >= Number(parseMillis(job.interval))) {
    throw invalid('jitter', job.jitter, `less than the interval, ${job.interval}`);
  }
}

function checkExclusions(job: Fields, schedule: string): void {
  if (['cron_expression', 'interval', 'rrule'].includes(schedule)) {
    return;
  }
  const fields = ['exclude_calendars'];
  if (['nextday', 'previousday'].includes(keyword(job.exclude_policy))) {
    fields.push('exclude_policy');
  }
  if (Object.values(job.exclude ?? {}).some((each) => Array.isArray(each) && each.length > 0)) {
    fields.push('exclude');
  }
  forbid(job, fields, 'it only with cron_expression, interval or rrule');
}

function checkUnique(job: Fields, schedule: string): void {
  const release = keyword(job.unique_release);
  if (!job.unique_key) {
    forbid(job, release === 'finished' ? ['unique_for'] : ['unique_for', 'unique_release'], 'it only with unique_key');
  }
  if (release === 'started') {
    forbid(job, ['unique_for'], 'it only without unique_release: started');
  }
  if (schedule !== 'timestamp') {
    forbid(job, ['unique_key'], 'it only for a one-time job without after');
  }
}

function checkRetry({ retry, delivery }: Fields): void {
  if (!isObject(retry)) {
    return;
  }
  const afterShutdown = keyword(retry.after_shutdown);
  if (afterShutdown === 'true' && keyword(delivery) === 'atmostonce') {
    throw invalid('retry.after_shutdown', true, 'false with delivery: at_most_once');
  }
  if (afterShutdown === 'false' && numberOf(retry.max_attempts) > 1) {
    throw invalid('retry.after_shutdown', false, 'true, unless max_attempts is 1');
  }
  const initial = retry.initial_backoff ?? '1s';
  if (Number(parseMillis(retry.max_backoff)) < Number(parseMillis(initial))) {
    throw invalid('retry.max_backoff', retry.max_backoff, `at least initial_backoff, ${initial}`);
  }
}
