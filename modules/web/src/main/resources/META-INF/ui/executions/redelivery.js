// Redelivers one execution, and asks first wherever that could repeat or skip work.
import { html } from '../standalone.module.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { statusLabel } from '../components/status.js';
import { exchange, get, request } from '../lib/api.js';
import { plural } from '../lib/format.js';
import { members } from '../lib/json-text.js';
import { executionPath, jobPath, query } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';
import { loadSteps } from './execution-api.js';
import { childCount, unsuccessfulChildren } from './steps.js';

/** @typedef {Pick<Api.SettledExecution, 'job_id'|'scheduled_at'|'namespace'|'outcome'>} Target */

const PAUSE_HINT = 'The execution can\'t start until the paused job is resumed.';
const RESTART_HINT = 'The job has another handler now, so all steps run again, with other idempotency keys.';
const UNSUCCESSFUL = ['failed', 'timeout', 'cancelled', 'missed', 'unknown'];

/** @type {(execution: Target) => string} */
const pathTo = execution => pathOf(execution, executionPath(execution.job_id, execution.scheduled_at));

/**
 * Throws if the work has been redelivered or done since the user saw it.
 * @param {Target} execution
 * @param {Api.Job} [shown] the job as the dialog described it
 * @returns {Promise<Api.Job>} the job as it was before the check
 */
async function requireUnrepaired(execution, shown) {
  const job = await get(pathOf(execution, jobPath(execution.job_id)));
  const { outcome } = await get(pathTo(execution));
  if (execution.outcome && outcome !== execution.outcome && (!outcome || outcome === 'completed')) {
    throw new Error(`This execution has ${outcome ?? 'been redelivered'} in the meantime, so it wasn't run again.`);
  }
  const warning = shown && !repetitionWarning(execution, shown) && repetitionWarning(execution, job);
  if (warning) {
    throw new Error(`${warning} To redeliver anyway, open this dialog again.`);
  }
  return job;
}

/** @type {(execution: Target, options?: Api.RedeliveryRequest, shown?: Api.Job) => Promise<void>} */
async function redeliver(execution, options, shown) {
  const { paused, type, revision } = await requireUnrepaired(execution, shown);
  // The revision of a recurring job also changes with its other executions.
  const headers = type === 'one_time' && execution.outcome ? { 'If-Match': `"${revision}"` } : undefined;
  await request('POST', `${pathTo(execution)}/redeliver`, options ?? {}, headers);
  const hint = paused ? ` ${PAUSE_HINT}` : '';
  toast(`${options?.failed_children ? 'The children were' : 'The execution was'} queued for redelivery.${hint}`);
}

/** @type {(execution: Target) => Promise<Api.GraphJob[]>} the jobs whose failure caused an execution to be skipped */
async function failedUpstream(execution) {
  const path = `${jobPath(execution.job_id)}/graph${query({ scheduled_at: execution.scheduled_at })}`;
  /** @type {Api.JobGraph} */
  const { jobs } = await get(pathOf(execution, path));
  const upstream = new Set([execution.job_id]);
  for (const id of upstream) {
    for (const predecessor of jobs.find(job => job.id === id && job.state === 'skipped')?.after ?? []) {
      upstream.add(predecessor);
    }
  }
  return jobs.filter(job => upstream.has(job.id) && job.scheduled_at && UNSUCCESSFUL.includes(job.state));
}

/** @type {(execution: Target, onChange?: () => void) => Promise<void>} */
async function confirmBypass(execution, onChange) {
  const { job_id: id, namespace } = execution;
  const failed = await failedUpstream(execution);
  const bypass = { action: `Run ${id} anyway`, run: () => redeliver(execution).then(onChange) };
  const repair = {
    action: `Redeliver ${failed.length === 1 ? failed[0].id : plural(failed.length, 'predecessor')}`,
    run: () => Promise.all(failed.map(job =>
      redeliver({ namespace, job_id: job.id, scheduled_at: job.scheduled_at ?? '', outcome: 'failed' }))).finally(onChange),
  };
  await confirmAction({
    title: `Run ${id} regardless of its predecessors?`,
    text: failed.length === 0 ? 'It was skipped. A redelivery runs it and the jobs after it without waiting.' : html`
      It was skipped because of:
      <ul>${failed.map(job => html`<li><b>${job.id}</b>: ${statusLabel(job.state).toLowerCase()}</li>`)}</ul>
      Redeliver that instead to resume the run in order. Otherwise ${id} and the jobs after it run without that work.`,
    ...failed.length === 0 ? { ...bypass, risky: true } : { ...repair, alternative: bypass },
  });
}

/** @type {(execution: Target, steps: Api.Step[]) => number} the children that `failed_children` would redeliver */
export function repairableChildren({ outcome }, steps) {
  const group = steps.findLast(step => unsuccessfulChildren(step) > 0);
  return group && (outcome || !group.done) ? unsuccessfulChildren(group) - (group.cancelled ?? 0) : 0;
}

/** @type {(total: number) => string} */
export const childRepairLabel = total => `Redeliver ${childCount(total, 'failed ')}`;

/** @type {(execution: Target, total: number, onChange?: () => void) => Promise<void>} */
export const confirmChildRepair = (execution, total, onChange) => confirmAction({
  title: `${childRepairLabel(total)}?`,
  text: execution.outcome === 'completed'
    ? 'Only the children that are still unsuccessful run again. This execution and its counts stay as they are.'
      + ' Steps stored after the group keep their values.'
    : 'The execution resumes when they have ended. Its finished steps and completed children aren\'t repeated.'
      + ' Steps stored after the group keep their values; "Restart" repeats all steps.',
  action: `${childRepairLabel(total)}${execution.outcome === 'completed' ? '' : ' and resume'}`,
  run: () => redeliver(execution, { failed_children: true }).then(onChange),
  alternative: UNSUCCESSFUL.includes(execution.outcome ?? '')
    ? { action: 'Resume without them', run: () => redeliver(execution).then(onChange) }
    : undefined,
});

/** @type {(execution: Target, steps: number, onChange: () => void) => Promise<void>} */
export const confirmRestart = (execution, steps, onChange) => confirmAction({
  title: 'Restart this execution?',
  text: 'The handler starts from the beginning. It repeats every step and sleep, and creates new children.',
  action: `Discard ${plural(steps, 'step')} and restart`,
  risky: true,
  run: () => redeliver(execution, { restart: true }).then(onChange),
});

/** @type {(execution: Target, job: Api.Job) => string|undefined} why a redelivery would do the work twice */
function repetitionWarning(execution, job) {
  if (execution.outcome === 'completed') {
    return 'This execution has completed, so its work is done a second time.';
  }
  const state = job.status === 'completed' ? 'has completed since' : 'is scheduled or running';
  return job.type === 'one_time' && !UNSUCCESSFUL.includes(job.status)
    ? `Another execution of this one-time job ${state}, so its work may be done twice.`
    : undefined;
}

/** @type {(execution: Target, job: Api.Job, attempts: number) => string|undefined} why its work may have been done */
function uncertaintyWarning({ outcome }, job, attempts) {
  if (outcome === 'unknown') {
    return 'The outcome of this execution is unknown, so it may have run already.';
  }
  return job.delivery === 'at_most_once' && attempts > 0
    ? 'This job is meant to run at most once, and this execution has already been attempted.'
    : undefined;
}

/**
 * Asks how to redeliver an execution, offering the options that apply to its job.
 * @param {Target} listed
 * @param {Rights} [can]
 * @param {() => void} [onChange]
 * @param {boolean} [onlyIfNeeded] skips the question if nothing can be lost, repeated or corrected
 */
export async function confirmRedelivery(listed, can, onChange, onlyIfNeeded = false) {
  const { json } = await exchange('GET', pathTo(listed));
  const execution = { ...listed, outcome: JSON.parse(json).outcome ?? listed.outcome };
  const [job, dependents] = await Promise.all([
    get(pathOf(execution, jobPath(execution.job_id))),
    get(pathOf(execution, `/jobs${query({ after: execution.job_id, limit: 1 })}`)),
  ]);
  if (job.after && execution.outcome === 'skipped') {
    return confirmBypass(execution, onChange);
  }
  const { correctionWarning, loadCorrection } = await import('./payload-correction.js');
  const ownPayload = members(json).get('own_payload');
  const warning = repetitionWarning(execution, job)
    ?? (ownPayload === undefined ? undefined : await correctionWarning(job, execution.scheduled_at));
  const doubt = warning ? undefined : uncertaintyWarning(execution, job, JSON.parse(json).attempts?.length ?? 0);
  const canResume = (job.handler || job.completion) && execution.outcome !== 'completed';
  const steps = job.handler && canResume ? await loadSteps(pathTo(execution)) : [];
  const restarts = steps.length > 0 && (JSON.parse(json).input?.handler ?? job.handler) !== job.handler;
  if (!warning && !restarts && repairableChildren(execution, steps) > 0) {
    return confirmChildRepair(execution, repairableChildren(execution, steps), onChange);
  }
  const correction = warning ? undefined : await loadCorrection(job, execution.scheduled_at, ownPayload, can);
  if (onlyIfNeeded && !warning && !doubt && !canResume && !correction) {
    return redeliver(execution).then(onChange);
  }
  const options = [
    ...canResume ? [['resume', 'Resume from the last checkpoint, if the job saved one']] : [],
    ...dependents.jobs.length > 0 ? [['include_dependents', 'Also repeat the jobs that depend on it']] : [],
  ];
  const risky = Boolean(warning ?? doubt) || restarts;
  return confirmAction({
    title: 'Redeliver this execution?',
    text: html`
      ${[warning ?? doubt, restarts && RESTART_HINT, job.paused && PAUSE_HINT].map(text => text && html`
        <p class="notice warn">${text}</p>`)}
      It runs again with the same execution ID, using the job's current settings.
      ${steps.length > 0 && !restarts
        && ` Its finished steps aren't repeated${correction?.startsOver ? ', unless you edit the payload' : ''}.`}`,
    inputs: [...correction ? [correction.input] : [], ...options.map(([, label]) => ({ label, type: 'checkbox' }))],
    action: payload => correction?.isEdited(payload) ? correction.action : `Redeliver${risky ? ' anyway' : ''}`,
    caution: payload => steps.length > 0 && correction?.startsOver && correction.isEdited(payload)
      ? 'The new execution repeats the finished steps, with other idempotency keys.'
      : '',
    risky,
    run: async (...values) => {
      const checked = values.slice(correction ? 1 : 0);
      const chosen = options.filter((_, i) => checked[i]).map(([name]) => [name, true]);
      const send = () => redeliver(execution, Object.fromEntries(chosen), job);
      if (!correction?.isEdited(values[0])) {
        return send().then(onChange);
      }
      await requireUnrepaired(execution, job);
      return correction.run(values[0], send).then(onChange);
    },
  });
}
