// Bulk actions on jobs. A dry run provides the counts for the confirmation dialog.
import { html } from '../standalone.module.js';
import { Affected } from '../components/affected.js';
import { amount, report, send, warningsOf } from '../components/bulk-requests.js';
import { confirmAction } from '../components/dialogs.js';
import { describeTimes, pausePolicy, SKIP_INPUT } from '../components/job-controls.js';
import { count, plural } from '../lib/format.js';
import { pathOf } from '../lib/namespace.js';

const MAX_IDS_PER_REQUEST = 1_000;

/** @type {Record<string, {label: string, verb?: string, past: string, permission: keyof Rights, warning?: string}>} */
export const JOB_ACTIONS = {
  pause: { label: 'Pause', past: 'paused', permission: 'write' },
  resume: { label: 'Resume', past: 'resumed', permission: 'write' },
  trigger: {
    label: 'Run now',
    verb: 'Run',
    past: 'triggered',
    permission: 'trigger',
    warning: 'A job that is running or has finished runs a second time, with a new execution ID. To repair a failure,'
      + ' use "Redeliver" instead. Retrying jobs are not included.',
  },
  retry: { label: 'Retry now', verb: 'Retry', past: 'retried', permission: 'trigger' },
  move: { label: 'Move', past: 'moved', permission: 'write' },
  reassign: { label: 'Reassign', past: 'reassigned', permission: 'write' },
  cancel: {
    label: 'Cancel',
    past: 'cancelled',
    permission: 'write',
    warning: 'Their open executions are cancelled too. Only recurring jobs can be resumed afterward.',
  },
  delete: {
    label: 'Delete',
    past: 'deleted',
    permission: 'write',
    warning: 'The jobs and their history are permanently deleted.',
  },
};

/** @import { Target, Totals } from '../components/bulk-requests.js' */

/**
 * Groups selected jobs by namespace.
 * @param {readonly {id: string, namespace?: string}[]} jobs
 * @returns {Target[]}
 */
export function targetsOf(jobs) {
  /** @type {{path: string, ids: string[]}[]} */
  const targets = [];
  for (const job of jobs) {
    const path = pathOf(job, '/jobs/bulk');
    const target = targets.find(each => each.path === path && each.ids.length < MAX_IDS_PER_REQUEST);
    if (target) {
      target.ids.push(job.id);
    } else {
      targets.push({ path, ids: [job.id] });
    }
  }
  return targets;
}

/** @typedef {Pick<Api.BulkRequest, 'handler'|'queue'>} Destination */

/** @type {(destination: Destination) => View} */
const describeDestination = ({ handler, queue }) => html`
  Each job moves to ${handler && html`the handler <b>${handler}</b>`}${handler && queue && ' in '}
  ${queue && html`the queue <b>${queue}</b>`}. Running attempts continue, and failed jobs still need a redelivery.`;

/** @type {(targets: Target[]) => Promise<{destination?: Destination, preview?: Totals}>} empty after "Back" */
async function previewReassignment(targets) {
  const input = { placeholder: 'Unchanged', autocapitalize: 'off' };
  let result = {};
  await confirmAction({
    title: 'Move jobs to another handler or queue',
    text: targets.some(({ filter }) => filter && !filter.status) && 'Completed and cancelled jobs are left out.',
    inputs: [{ ...input, label: 'New handler' }, { ...input, label: 'New queue' }],
    action: 'Preview',
    run: async (handler, queue) => {
      const destination = { handler: handler.trim() || undefined, queue: queue.trim() || undefined };
      if (!destination.handler && !destination.queue) {
        throw new Error('Enter a handler, a queue or both.');
      }
      result = { destination, preview: await send(targets, { action: 'reassign', ...destination }, true) };
    },
  });
  return result;
}

/**
 * Asks for confirmation, then applies an action to jobs.
 * @param {string} action a key of JOB_ACTIONS
 * @param {Target[]} targets
 * @param {() => void} onChange called after the action; not called if the user backs out
 */
export async function changeJobs(action, targets, onChange) {
  const { label, verb = label, past, warning } = JOB_ACTIONS[action];
  /** @param {string} input the value of the dialog's only input */
  const body = input => action === 'move' ? { action, by: input.trim() } : { action, ...pausePolicy(input) };
  // Whether a job can be moved doesn't depend on the offset.
  const { destination, preview } = action === 'reassign'
    ? await previewReassignment(targets)
    : { preview: await send(targets, body(action === 'move' ? '1h' : ''), true) };
  if (!preview) {
    return;
  }
  if (preview.done === 0 && !preview.more) {
    report(preview, `No jobs can be ${past}.`);
    return;
  }
  const times = describeTimes(preview.catchUp, preview.dropped);
  const maySkip = action === 'pause' || preview.catchUp > 0;
  await confirmAction({
    title: `${verb} ${amount(preview, 'job')}?`,
    text: html`
      ${destination && html`<p>${describeDestination(destination)}</p>`}
      <${Affected} pages=${preview.affected} />
      ${action === 'pause' && html`<p>At the resume, each job's misfire policy decides which times still run.</p>`}
      ${times && html`<p>${times}</p>`}
      ${warningsOf(preview)}
      ${warning && preview.sleeping > 0 && html`
        <p class="notice warn">
          This includes ${plural(preview.sleeping, 'sleeping job')}, which would continue without your help.
        </p>`}
      ${['cancel', 'delete'].includes(action) && preview.recurring > 0 && html`
        <p class="notice warn">
          This includes ${plural(preview.recurring, 'recurring job')}, which will never run again. To discard only${' '}
          a backlog, use "Empty queue" on the queue's page.
        </p>`}
      ${warning}
      ${preview.skipped > 0 && html`
        <div>${plural(preview.skipped, 'other job')} will be skipped:</div>
        <ul>
          ${preview.refusals.map(each => html`<li>${each.job_id}: ${each.detail}</li>`)}
          ${preview.skipped > preview.refusals.length && html`<li>…</li>`}
        </ul>`}`,
    inputs: action === 'move'
      ? [{ label: 'Move by (such as 1h, or -30m for earlier)', value: '1h', required: true }]
      : maySkip ? [SKIP_INPUT] : [],
    action: `${verb} ${amount(preview, 'job')}`,
    risky: Boolean(warning) || preview.warnings.length > 0,
    run: async input => {
      const totals = await send(targets, { ...body(input), ...destination }, false);
      report(totals, `${count(totals.done)} ${past}.`);
      onChange();
    },
  });
}
