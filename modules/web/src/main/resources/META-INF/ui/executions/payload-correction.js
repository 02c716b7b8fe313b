// The payload field of the redelivery dialog.
import { toast } from '../components/dialogs.js';
import { validJson } from '../forms/field-values.js';
import { loadJob, updateJob } from '../jobs/job-api.js';
import { exchange, get, post } from '../lib/api.js';
import { compact, indent } from '../lib/json-text.js';
import { jobPath, query } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';

const MIN_ROWS = 4;
const MAX_ROWS = 12;
const MAX_SEARCHED_EXECUTIONS = 200;
const NOTIFICATION_ID = /^notice-(overflow$|\d+-\d+-)/;

/**
 * @typedef {object} Correction
 * @property {import('../components/dialogs.js').Input} input
 * @property {string} action the label of the confirm button once the payload is edited
 * @property {boolean} [startsOver] an edit starts a new execution, which has no stored steps
 * @property {(text: string) => boolean} isEdited
 * @property {(text: string, redeliver: () => Promise<void>) => Promise<void>} run
 */

/** @type {(payload: string, hint: string, readonly?: boolean) => Pick<Correction, 'input'|'isEdited'>} */
function editor(payload, hint, readonly = false) {
  const value = indent(payload);
  const rows = Math.min(MAX_ROWS, Math.max(MIN_ROWS, value.split('\n').length));
  return {
    input: { label: 'Payload (JSON)', value, hint, readonly, rows, multiline: true, class: 'mono', spellcheck: false },
    isEdited: text => compact(text) !== compact(payload),
  };
}

/** @type {(scheduledAt: string) => string} the reason that links a new execution to the one that it corrects */
const reasonOf = scheduledAt => `corrects the execution of ${new Date(scheduledAt).toISOString()}`;

/**
 * Looks among a job's latest executions for one that has run instead of another.
 * @param {Api.Job} job
 * @param {string} scheduledAt
 * @returns {Promise<string|undefined>} a warning if there is one
 */
export async function correctionWarning(job, scheduledAt) {
  const filter = { job: job.id, status: 'open,completed,unknown', limit: MAX_SEARCHED_EXECUTIONS };
  /** @type {{executions: Api.SettledExecution[]}} */
  const { executions } = await get(pathOf(job, `/executions${query(filter)}`));
  const found = executions.find(each => each.reason === reasonOf(scheduledAt));
  return found && `This execution was already corrected as ${found.execution_id}, so its work may be done twice.`;
}

/** @type {(job: Api.Job, scheduledAt: string, payload: string) => Correction} a redelivery would keep the payload */
const byTrigger = (job, scheduledAt, payload) => ({
  ...editor(payload, 'This execution keeps its own payload. If you edit it, a new execution starts from the beginning'
    + ' instead, with another ID.'),
  action: 'Run as a new execution',
  startsOver: true,
  run: async text => {
    const body = `{"payload":${validJson(text, '')},"reason":${JSON.stringify(reasonOf(scheduledAt))}}`;
    const warning = await correctionWarning(job, scheduledAt);
    if (warning) {
      throw new Error(`${warning} Nothing was started.`);
    }
    await post(pathOf(job, `${jobPath(job.id)}/trigger`), body);
    toast('A new execution was started with this payload.');
  },
});

/** @type {(job: Api.Job) => string} */
function effectOfEdit(job) {
  if (job.child_key !== undefined) {
    return 'The payload of a child job can\'t be changed. To create new children, restart its parent.';
  }
  return job.type === 'one_time'
    ? 'A correction is saved in the job. Earlier attempts keep the payload that they had.'
    : 'A correction is saved in the job, so all of its future executions get it too.';
}

/** @type {(loaded: import('../jobs/job-api.js').StoredJob) => Correction} */
function byUpdate(loaded) {
  const { job } = loaded;
  const { input, isEdited } =
    editor(loaded.settings.get('payload') ?? '', effectOfEdit(job), job.child_key !== undefined);
  let stored = loaded;
  return {
    input,
    // After a redelivery has been refused, the job may no longer have the initial payload.
    isEdited: text => stored !== loaded || isEdited(text),
    action: 'Save and redeliver',
    run: async (text, redeliver) => {
      // The server would warn that the job needs a redelivery.
      await updateJob(stored, new Map(stored.settings).set('payload', validJson(text, '')), exchange);
      try {
        stored = await loadJob(job.id, job.namespace);
        await redeliver();
      } catch (error) {
        const cause = error instanceof Error ? error.message : error;
        throw new Error(`The payload was saved, but the redelivery failed: ${cause}`);
      }
    },
  };
}

/**
 * @param {Api.Job} job
 * @param {string} scheduledAt
 * @param {string|undefined} ownPayload the JSON text of the execution's `own_payload`
 * @param {Rights} [can]
 * @returns {Promise<Correction|undefined>} undefined if the user has no payload to correct
 */
export async function loadCorrection(job, scheduledAt, ownPayload, can) {
  if (ownPayload !== undefined) {
    return byTrigger(job, scheduledAt, ownPayload);
  }
  const hasPayload = job.handler || (job.payload !== undefined && !NOTIFICATION_ID.test(job.id));
  return can?.write && hasPayload ? byUpdate(await loadJob(job.id, job.namespace)) : undefined;
}
