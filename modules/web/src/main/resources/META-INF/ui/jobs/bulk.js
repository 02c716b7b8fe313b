// Bulk actions. A dry run provides the counts for the confirmation dialog.
import { html } from '../standalone.module.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { post } from '../lib/api.js';
import { count, plural } from '../lib/format.js';
import { query } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';

/** A request covers 1,000 items, so a dry run stops counting at 10,000. */
const MAX_DRY_RUN_REQUESTS = 10;
const MAX_IDS_PER_REQUEST = 1_000;
const MAX_LISTED_REFUSALS = 3;

/** @type {Record<string, {label: string, verb?: string, past: string, permission: keyof Rights, warning?: string}>} */
export const JOB_ACTIONS = {
  pause: { label: 'Pause', past: 'paused', permission: 'write' },
  resume: { label: 'Resume', past: 'resumed', permission: 'write' },
  trigger: {
    label: 'Run now',
    verb: 'Run',
    past: 'triggered',
    permission: 'trigger',
    warning: 'Retrying jobs are not included. Use "Retry now" for them.',
  },
  retry: { label: 'Retry now', verb: 'Retry', past: 'retried', permission: 'trigger' },
  move: { label: 'Move', past: 'moved', permission: 'write' },
  cancel: { label: 'Cancel', past: 'cancelled', permission: 'write', warning: 'Cancelled jobs stop permanently.' },
  delete: {
    label: 'Delete',
    past: 'deleted',
    permission: 'write',
    warning: 'The jobs and their history are permanently deleted.',
  },
};

/**
 * @typedef {{path: string, filter?: Record<string, any>, ids?: string[]}} Target the items of one paged request
 *
 * @typedef {object} Totals
 * @property {number} done
 * @property {number} skipped
 * @property {{job_id: string, detail: string}[]} refusals some of the skipped jobs
 * @property {boolean} [more] a dry run stopped before the end
 * @property {Error} [error] a request failed, so the rest weren't sent
 */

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

/** @type {(targets: Target[], body: object, dryRun: boolean) => Promise<Totals>} */
async function send(targets, body, dryRun) {
  /** @type {Totals} */
  const totals = { done: 0, skipped: 0, refusals: [] };
  for (const { path, filter, ids } of targets) {
    let cursor;
    let requests = 0;
    do {
      if (dryRun && requests++ === MAX_DRY_RUN_REQUESTS) {
        return { ...totals, more: true };
      }
      let page;
      try {
        page = await post(`${path}${query({ ...filter, dry_run: dryRun, cursor })}`, { ...body, ids });
      } catch (error) {
        if (dryRun || totals.done === 0 || !(error instanceof Error)) {
          throw error;
        }
        return { ...totals, error };
      }
      totals.done += page.done ?? page.taken;
      totals.skipped += page.refused ?? page.left;
      totals.refusals = [...totals.refusals, ...page.refusals || []].slice(0, MAX_LISTED_REFUSALS);
      cursor = page.next_cursor;
    } while (cursor);
  }
  return totals;
}

/** @type {(totals: Totals, noun: string) => string} */
const amount = ({ done, more }, noun) => `${more ? 'at least ' : ''}${plural(done, noun)}`;

/** @type {(totals: Totals, summary: string) => void} */
function report({ skipped, refusals: [first], error }, summary) {
  const reason = first ? ` (${first.job_id}: ${first.detail})` : '';
  toast([
    summary,
    skipped > 0 && `${count(skipped)} skipped${reason}.`,
    error && `The action stopped before it was complete. ${error.message}`,
  ].filter(Boolean).join(' '));
}

/**
 * Asks for confirmation, then applies an action to jobs.
 * @param {string} action a key of JOB_ACTIONS
 * @param {Target[]} targets
 * @param {() => void} onChange called after the action; not called if the user backs out
 */
export async function changeJobs(action, targets, onChange) {
  const { label, verb = label, past, warning } = JOB_ACTIONS[action];
  /** @param {string} by */
  const body = by => action === 'move' ? { action, by: by.trim() } : { action };
  // Whether a job can be moved doesn't depend on the offset.
  const preview = await send(targets, body('1h'), true);
  if (preview.done === 0 && !preview.more) {
    report(preview, `No jobs can be ${past}.`);
    return;
  }
  await confirmAction({
    title: `${verb} ${amount(preview, 'job')}?`,
    text: (warning || preview.skipped > 0) && html`
      ${warning}
      ${preview.skipped > 0 && html`
        <div>${plural(preview.skipped, 'other job')} will be skipped:</div>
        <ul>
          ${preview.refusals.map(each => html`<li>${each.job_id}: ${each.detail}</li>`)}
          ${preview.skipped > preview.refusals.length && html`<li>…</li>`}
        </ul>`}`,
    inputs: action === 'move'
      ? [{ label: 'Move by (such as 1h, or -30m for earlier)', value: '1h', required: true }]
      : [],
    action: label,
    run: async by => {
      const totals = await send(targets, body(by), false);
      report(totals, `${count(totals.done)} ${past}.`);
      onChange();
    },
  });
}

/**
 * Asks for confirmation, then redelivers all executions that match a filter.
 * @param {Record<string, any>} filter
 */
export async function redeliverAll(filter) {
  const targets = [{ path: '/executions/redeliver', filter }];
  const preview = await send(targets, {}, true);
  if (preview.done === 0 && !preview.more) {
    report(preview, 'No executions can be redelivered.');
    return;
  }
  const skipped = `${plural(preview.skipped, 'other execution')} will be skipped (cancelled job, or not due yet).`;
  await confirmAction({
    title: `Redeliver ${amount(preview, 'execution')}?`,
    text: `Each is delivered again with its original webhook-id. ${preview.skipped > 0 ? skipped : ''}`,
    inputs: [{ label: 'Resume from the last checkpoint where there is one', type: 'checkbox' }],
    action: 'Redeliver',
    run: async resume => {
      const totals = await send(targets, resume ? { resume: true } : {}, false);
      report(totals, `${plural(totals.done, 'execution')} queued for redelivery.`);
    },
  });
}
