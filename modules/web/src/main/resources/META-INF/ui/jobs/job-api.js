// Loads and saves jobs without altering the fields that the user didn't change.
import { exchange, hasStatus, request } from '../lib/api.js';
import { changedNames, mergePatch } from '../lib/json-merge.js';
import { memberList, members, objectText } from '../lib/json-text.js';
import { jobPath } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';
import { loadJobSchema } from './job-schema.js';

/**
 * @typedef {object} StoredJob
 * @property {Api.Job} job the parsed response; numbers in its payload may be rounded
 * @property {Fields} settings the fields that a client can set, exactly as the server returned them
 * @property {import('./job-schema.js').JobSchema} schema
 */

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

/**
 * Returns the `dst_overlap` of a job that sets none. The canonical form of a periodic hour field begins with `*`.
 * @param {Api.Job} job
 */
function defaultOverlap({ cron_normalized: cron, cron_dialect: dialect = 'unix' }) {
  return cron?.split(' ')[dialect === 'unix' ? 1 : 2]?.startsWith('*') ? 'twice' : 'once';
}

/** @type {(id: string, namespace?: string) => Promise<StoredJob>} */
export async function loadJob(id, namespace) {
  const [{ json }, schema] = await Promise.all([exchange('GET', pathOf({ namespace }, jobPath(id))), loadJobSchema()]);
  const job = JSON.parse(json);
  const settings = new Map(memberList(json).filter(([name]) => !schema.readOnly.includes(name)));
  // The response includes the effective DST rules. Sending a default back would make it an explicit setting.
  if (job.dst_gap === 'run_after') {
    settings.delete('dst_gap');
  }
  if (job.dst_overlap === defaultOverlap(job)) {
    settings.delete('dst_overlap');
  }
  // A worker job has no call that could time out, so its timeout is a placeholder.
  if (job.handler) {
    settings.delete('timeout');
  }
  return { job, settings, schema };
}

/**
 * Validates a job and returns its next scheduled times.
 * @param {string} json the complete job
 * @param {string} [id] the job that it would replace
 * @returns {Promise<{job: Fields, next: string[], reason?: string, retries?: string, warnings: string[]}>} `job` is in
 *   its stored form, and `reason` explains why an earlier time is left out
 */
export async function previewJob(json, id) {
  const response = await exchange(id ? 'PUT' : 'POST', `${id ? jobPath(id) : '/jobs'}?dry_run=true`, json);
  const job = members(members(response.json).get('job') ?? '{}');
  const { next, retry_summary: retries } = JSON.parse(response.json);
  const reason = JSON.parse(job.get('next') ?? '[]')[0]?.reason;
  return { job, next, reason, retries, warnings: response.warnings };
}

/**
 * @param {string} json
 * @param {string} formId identifies the request together with the body, so resubmitting after a lost response is safe
 * @returns {Promise<Api.Job>}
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
 * @param {Fields} edited all of its new settings
 * @param {typeof request} [transport] by default, warnings are shown
 * @throws {EditConflict}
 */
export async function updateJob(original, edited, transport = request) {
  let { revision } = original.job;
  for (let attempt = 1; ; attempt++) {
    try {
      return await send(original, edited, { 'If-Match': `"${revision}"` }, transport);
    } catch (error) {
      if (!hasStatus(error, 412) || attempt === MAX_SAVE_ATTEMPTS) {
        throw error;
      }
    }
    const latest = await loadJob(original.job.id, original.job.namespace);
    const fields = conflictingFields(original, latest, edited);
    if (fields.length > 0) {
      throw new EditConflict(latest, fields);
    }
    revision = latest.job.revision;
  }
}

/** @type {(original: StoredJob, latest: StoredJob, edited: Fields) => string[]} */
function conflictingFields(original, latest, edited) {
  const fields = changedNames(original.settings, latest.settings);
  // Rescheduling a one-time job that has run in the meantime would deliver it a second time.
  const timestamp = original.settings.get('timestamp');
  if (timestamp && timestamp !== edited.get('timestamp') && original.job.status !== latest.job.status) {
    fields.push('status');
  }
  return original.job.created_at === latest.job.created_at ? fields : [...fields, 'created_at'];
}

/**
 * @param {StoredJob} original
 * @param {Fields} edited
 * @param {Record<string, string>} headers
 * @param {typeof request} transport
 */
function send({ job, settings }, edited, headers, transport) {
  const path = pathOf(job, jobPath(job.id));
  // A merge patch can't replace a payload that is an object: it drops null members and doesn't reorder the others.
  const payload = edited.get('payload');
  const replacesPayload = payload !== settings.get('payload') && payload?.startsWith('{');
  // The job may store a DST rule that the form hides because it is the default. A new expression doesn't inherit it.
  const before = new Map(settings);
  const isNewCron = settings.has('cron_expression') && edited.get('cron_expression') !== before.get('cron_expression');
  if (isNewCron && !edited.has('dst_overlap')) {
    before.set('dst_overlap', JSON.stringify(job.dst_overlap));
  }
  // A patch would keep the hidden timeout of a worker job.
  return replacesPayload || settings.has('handler') !== edited.has('handler')
    ? transport('PUT', path, objectText(edited), headers)
    : transport('PATCH', path, mergePatch(before, edited), headers);
}
