// The buttons of a job's page.
import { html } from '../standalone.module.js';
import { send as sendBulk, warningsOf } from '../components/bulk-requests.js';
import { ActionButton } from '../components/controls.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { describeTimes, IN_FLIGHT, pausePolicy, retryNow, SKIP_INPUT } from '../components/job-controls.js';
import { loadSteps } from '../executions/execution-api.js';
import { confirmRedelivery } from '../executions/redelivery.js';
import { validJson } from '../forms/field-values.js';
import { get, post, request } from '../lib/api.js';
import { dateTime, plural } from '../lib/format.js';
import { executionPath, jobLink, jobPath, query } from '../lib/links.js';
import { scanList } from '../lib/scan.js';
import { BROWSER_ZONE, localTime } from '../lib/time.js';

const FINAL_STATUSES = ['completed', 'failed', 'timeout', 'cancelled'];

/** @type {(job: Api.Job, onChange: () => void) => Promise<void>} */
async function backfill(job, onChange) {
  const input = { type: 'datetime-local', max: '9999-12-31T23:59', required: true };
  const path = `${jobPath(job.id)}/backfill`;
  /** @type {{range?: object, taken?: number}} */
  const preview = {};
  await confirmAction({
    title: `Backfill ${job.name || job.id}`,
    text: `Runs the scheduled times of a past period that haven't completed. Times are in ${BROWSER_ZONE}.`,
    inputs: [
      { ...input, label: 'From' },
      { ...input, label: 'To', value: localTime(Date.now(), BROWSER_ZONE).slice(0, 16) },
    ],
    action: 'Continue',
    run: async (from, to) => {
      const range = { from: new Date(from), to: new Date(to) };
      const { taken } = await post(`${path}?dry_run=true`, range);
      if (taken === 0) {
        throw new Error('This period has no scheduled times that are left to run.');
      }
      Object.assign(preview, { range, taken });
    },
  });
  if (preview.taken) {
    await confirmAction({
      title: `Run ${plural(preview.taken, 'execution')}?`,
      text: 'They are delivered one at a time, oldest first.',
      action: `Run ${plural(preview.taken, 'execution')}`,
      run: async () => {
        const { taken, next_from: rest } = await post(path, preview.range);
        const limit = rest ? ` That is the limit of one request. Backfill again from ${dateTime(rest)}.` : '';
        toast(`${plural(taken, 'execution')} queued.${limit}`);
        onChange();
      },
    });
  }
}

/**
 * Returns the risk of running a job now.
 * @type {(job: Api.Job, failure?: Api.ExecutionDetails) => Promise<{warning: string, action: string}|undefined>}
 */
async function triggerRisk(job, failure) {
  // The page's data can be several seconds old.
  const [{ items: [open] }, { status }] = await Promise.all([
    scanList('/executions', 'executions', { job: job.id, status: 'open' }, { size: 1 }),
    get(jobPath(job.id)),
  ]);
  const waits = !['allow', 'replace'].includes(job.overlap_policy ?? '');
  // A trigger takes over the pending execution of a one-time job.
  const takesOver = job.type === 'one_time'
    && (status === 'pending' || (waits && ['scheduled', 'waiting', 'retrying'].includes(open?.state)));
  if (open && !takesOver) {
    return {
      warning: `An execution of this job is already ${open.state}. This adds a second one, with another ID.`
        + (waits ? ' It waits for its turn.' : ''),
      action: 'Run a second copy',
    };
  }
  const steps = job.handler && failure ? await loadSteps(executionPath(job.id, failure.scheduled_at)) : [];
  if (steps.length > 0) {
    return {
      warning: `The last execution failed after storing ${plural(steps.length, 'step')}. A new one starts from the`
        + ' first step, with other idempotency keys. To continue the failed execution, redeliver it instead.',
      action: 'Run from the start',
    };
  }
  if (job.type === 'one_time' && ['failed', 'timeout'].includes(status)) {
    return {
      warning: 'This one-time job has failed. It runs again, with another ID. To keep the ID, redeliver it instead.',
      action: 'Run again',
    };
  }
  if (job.type === 'one_time' && FINAL_STATUSES.includes(status)) {
    return { warning: 'This one-time job has finished. It runs again, with another ID.', action: 'Run again' };
  }
  return job.after && {
    warning: `This job normally runs after ${job.after.join(', ')}. It will run regardless of their outcomes.`,
    action: 'Run anyway',
  };
}

/**
 * @param {{job: Api.Job, hasOpen: boolean, failure?: Api.ExecutionDetails, can: Rights, onChange: () => void}} props
 */
export function JobActions({ job, hasOpen, failure, can, onChange }) {
  const name = job.name || job.id;
  const path = jobPath(job.id);
  const isChild = job.child_key !== undefined;
  const active = hasOpen || !FINAL_STATUSES.includes(job.status);
  /** @type {(sent: Promise<Api.Job|void>, result: string) => Promise<void>} */
  const report = async (sent, result) => {
    const changed = await sent.finally(onChange);
    toast(`${name}: ${result}. ${describeTimes(changed?.catch_up_times, changed?.dropped_times)}`.trim());
  };
  /** @type {(action: string, result: string, body?: string) => Promise<void>} */
  const send = (action, result, body) => report(post(`${path}/${action}`, body), result);
  /** @type {(label: string, run: () => Promise<void>) => View} */
  const button = (label, run) => html`<${ActionButton} run=${run}>${label}<//>`;
  const trigger = async () => {
    const risk = await triggerRisk(job, failure);
    const payloadInput = { label: 'Payload for this run (JSON, optional)', multiline: true, rows: 5, class: 'mono' };
    return !job.manual && !risk ? send('trigger', 'triggered') : confirmAction({
      title: `Run ${name}?`,
      text: risk && html`<div class="notice warn">${risk.warning}</div>`,
      inputs: job.manual ? [payloadInput] : [],
      action: risk?.action ?? 'Run now',
      risky: Boolean(risk),
      run: async (payload = '') =>
        send('trigger', 'triggered', payload.trim() ? `{"payload":${validJson(payload, '')}}` : '{}'),
    });
  };
  const cancel = () => confirmAction({
    title: `Cancel ${name}?`,
    text: html`
      ${job.sleeping && html`<p class="notice warn">This job is sleeping, and will continue by itself.</p>`}
      The job stops ${job.type === 'one_time' ? 'permanently' : 'until you resume it'}. Its history is kept.`,
    action: 'Cancel job',
    risky: true,
    run: async () => {
      const { status } = await post(`${path}/cancel`).finally(onChange);
      toast(`${name}: cancelled${status === 'in_flight' ? `, but it has ${IN_FLIGHT}` : ''}.`);
    },
  });
  const acknowledge = () => confirmAction({
    title: `Acknowledge the failure of ${name}?`,
    text: 'Do this if you have handled the failure by hand. The job becomes healthy and its alert is resolved, but'
      + ' nothing runs, and the history keeps the failure. The next failure is reported again.',
    action: 'Acknowledge',
    run: () => send('acknowledge', 'acknowledged'),
  });
  const resume = async () => {
    const preview = await sendBulk([{ path: '/jobs/bulk', ids: [job.id] }], { action: 'resume' }, true);
    const times = describeTimes(preview.catchUp, preview.dropped);
    const run = (skip = '') => send('resume', 'resumed', JSON.stringify(pausePolicy(skip)));
    return !times ? run() : confirmAction({
      title: `Resume ${name}?`,
      text: html`<p>${times}</p>${warningsOf(preview)}`,
      inputs: preview.catchUp > 0 ? [SKIP_INPUT] : [],
      action: skip => skip ? 'Skip and resume' : 'Resume job',
      risky: true,
      run,
    });
  };
  const remove = () => confirmAction({
    title: `Delete ${name}?`,
    text: 'The job and its history are permanently deleted.',
    action: 'Delete job',
    risky: true,
    run: async () => {
      await request('DELETE', path);
      toast(`${name}: deleted.`);
      location.hash = '#/jobs';
    },
  });
  // Triggering a retrying schedule or a failed job would add a second execution. A retry or redelivery keeps its ID.
  const repair = job.type === 'one_time' && !active && failure && html`
    <${ActionButton} class="first" run=${() => confirmRedelivery(failure, can, onChange)}>Redeliver<//>`;
  const run = job.retrying
    ? button('Retry now', () => report(retryNow(job.id, can), 'retry started'))
    : button('Run now', trigger);
  const canRestart = job.status === 'cancelled' && job.type !== 'one_time';
  const toggle = job.status === 'paused' || canRestart
    ? button('Resume', resume)
    : button('Pause', () => send('pause', 'paused'));
  return html`
    ${can.trigger && job.status !== 'cancelled' && html`
      ${repair || ((job.retrying || !isChild) && run)}
      ${(job.cron_expression || job.interval || job.rrule) && button('Backfill', () => backfill(job, onChange))}`}
    ${can.write && html`
      ${job.health?.reason === 'failed' && button('Acknowledge', acknowledge)}
      ${(active || canRestart) && toggle}
      ${!isChild && html`
        <a class="button" href=${jobLink(job.id, { edit: 1 })}>Edit</a>
        <a class="button" href="#/jobs/new${query({ like: job.id })}">Clone</a>`}
      ${active && button('Cancel job', cancel)}
      <${ActionButton} class="danger" run=${remove}>Delete<//>`}`;
}
