// Loads and saves jobs without altering the fields that the user didn't change.
import { jobPath, post, request, requestText } from './api.js';
import { members, objectText } from './json-text.js';

/**
 * @typedef {import('./job-draft.js').Fields} Fields
 *
 * @typedef {object} StoredJob
 * @property {object} job the parsed response; numbers in its payload may be rounded
 * @property {Fields} settings the fields that a client can set, exactly as the server returned them
 */

/** Fields that the server sets or derives. */
const READ_ONLY = [
  'namespace', 'type', 'cron_normalized', 'next', 'jitter_offset', 'status', 'next_due', 'last_outcome',
  'consecutive_failures', 'created_at', 'updated_at', 'revision', 'paused', 'paused_until', 'resume_policy', 'reason',
  'retrying', 'next_attempt_at', 'attempts_made', 'attempts_limit',
];
const MAX_SAVE_ATTEMPTS = 5;

/** The job was changed after the form was opened. */
export class EditConflict extends Error {
  /**
   * @param {StoredJob} latest
   * @param {string[]} fields the names of the fields that differ
   */
  constructor(latest, fields) {
    super('This job changed while you were editing it, so your changes were not saved.');
    this.latest = latest;
    this.fields = fields;
  }
}

/** @type {(id: string) => Promise<StoredJob>} */
export async function loadJob(id) {
  const text = await requestText('GET', jobPath(id));
  const job = JSON.parse(text);
  const settings = members(text);
  READ_ONLY.forEach(name => settings.delete(name));
  // The response includes the effective DST rules. Sending a default back would make it an explicit setting.
  if (job.dst_gap === 'run_after') {
    settings.delete('dst_gap');
  }
  if (job.dst_overlap === 'once' && job.interval) {
    settings.delete('dst_overlap');
  }
  return { job, settings };
}

/** @type {(settings: Fields, changes: Fields) => string} the complete job as JSON text */
export const jobText = (settings, changes) =>
  objectText([...new Map([...settings, ...changes])].filter(([, json]) => json !== 'null'));

/**
 * Validates a job and returns its next scheduled times.
 * @param {string} json the complete job
 * @param {string} [id] the job that it would replace
 * @returns {Promise<string[]>}
 */
export async function previewJob(json, id) {
  const preview = id ? request('PUT', `${jobPath(id)}?dry_run=true`, json) : post('/jobs?dry_run=true', json);
  return (await preview).next;
}

/**
 * @param {string} json
 * @param {string} formId identifies the request together with the body, so resubmitting after a lost response is safe
 */
export function createJob(json, formId) {
  let hash = 0;
  for (let i = 0; i < json.length; i++) {
    hash = (Math.imul(hash, 31) + json.charCodeAt(i)) >>> 0;
  }
  return request('POST', '/jobs', json, { 'Idempotency-Key': `dashboard-${formId}-${hash}` });
}

/**
 * Saves the changes unless someone else has edited the job. Every execution also increments the revision, so a
 * failed If-Match is only a conflict if the job's settings differ.
 * @param {StoredJob} original the job as the form loaded it
 * @param {Fields} changes
 * @throws {EditConflict}
 */
export async function updateJob(original, changes) {
  let { revision } = original.job;
  for (let attempt = 1; ; attempt++) {
    try {
      return await send(original, changes, { 'If-Match': `"${revision}"` });
    } catch (error) {
      if (error.status !== 412 || attempt === MAX_SAVE_ATTEMPTS) {
        throw error;
      }
    }
    const latest = await loadJob(original.job.id);
    const fields = conflictingFields(original, latest, changes);
    if (fields.length > 0) {
      throw new EditConflict(latest, fields);
    }
    revision = latest.job.revision;
  }
}

/** @type {(original: StoredJob, latest: StoredJob, changes: Fields) => string[]} */
function conflictingFields(original, latest, changes) {
  const names = new Set([...original.settings.keys(), ...latest.settings.keys()]);
  const fields = [...names].filter(name => original.settings.get(name) !== latest.settings.get(name));
  // Rescheduling a one-time job that has run in the meantime would deliver it a second time.
  const rescheduled = original.settings.has('timestamp') && changes.has('timestamp');
  if (rescheduled && original.job.status !== latest.job.status) {
    fields.push('status');
  }
  return original.job.created_at === latest.job.created_at ? fields : [...fields, 'created_at'];
}

/** @type {(original: StoredJob, changes: Fields, headers: Record<string, string>) => Promise<object>} */
function send({ job, settings }, changes, headers) {
  // A merge patch can't replace an object: it keeps removed members and drops null ones.
  if (changes.get('payload')?.startsWith('{')) {
    return request('PUT', jobPath(job.id), jobText(settings, changes), headers);
  }
  const patch = new Map(changes);
  if (changes.has('labels')) {
    patch.set('labels', labelsPatch(job.labels || {}, JSON.parse(changes.get('labels')) || {}));
  }
  return request('PATCH', jobPath(job.id), objectText(patch), headers);
}

/** @type {(before: Record<string, string>, after: Record<string, string>) => string} */
function labelsPatch(before, after) {
  const removed = Object.keys(before).filter(key => !Object.hasOwn(after, key)).map(key => [key, null]);
  const changed = Object.entries(after).filter(([key, value]) => before[key] !== value);
  return JSON.stringify(Object.fromEntries([...removed, ...changed]));
}
