// The buttons of a job's page.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { validJson } from '../forms/field-values.js';
import { post, request } from '../lib/api.js';
import { dateTime, plural } from '../lib/format.js';
import { jobLink, jobPath, query } from '../lib/links.js';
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
      action: 'Backfill',
      run: async () => {
        const { taken, next_from: rest } = await post(path, preview.range);
        const limit = rest ? ` That is the limit of one request. Backfill again from ${dateTime(rest)}.` : '';
        toast(`${plural(taken, 'execution')} queued.${limit}`);
        onChange();
      },
    });
  }
}

/** @param {{job: Api.Job, hasOpen: boolean, can: Rights, onChange: () => void}} props */
export function JobActions({ job, hasOpen, can, onChange }) {
  const name = job.name || job.id;
  const path = jobPath(job.id);
  const active = hasOpen || !FINAL_STATUSES.includes(job.status);
  /** @type {(action: string, result: string, body?: string) => Promise<void>} */
  const send = async (action, result, body) => {
    await post(`${path}/${action}`, body).finally(onChange);
    toast(`${name}: ${result}.`);
  };
  /** @type {(label: string, run: () => Promise<void>) => View} */
  const button = (label, run) => html`<${ActionButton} run=${run}>${label}<//>`;
  const trigger = () => !job.manual ? send('trigger', 'triggered') : confirmAction({
    title: `Run ${name}?`,
    inputs: [{ label: 'Payload for this run (JSON, optional)', multiline: true, rows: 5, class: 'mono' }],
    action: 'Run now',
    run: async payload => send('trigger', 'triggered', payload.trim() ? `{"payload":${validJson(payload, '')}}` : '{}'),
  });
  const cancel = () => confirmAction({
    title: `Cancel ${name}?`,
    text: 'The job stops permanently. Its history is kept.',
    action: 'Cancel job',
    run: () => send('cancel', 'cancelled'),
  });
  const remove = () => confirmAction({
    title: `Delete ${name}?`,
    text: 'The job and its history are permanently deleted.',
    action: 'Delete',
    run: async () => {
      await request('DELETE', path);
      toast(`${name}: deleted.`);
      location.hash = '#/jobs';
    },
  });
  // Triggering a retrying job would add a second execution. A retry keeps the execution and its webhook-id.
  const run = job.retrying ? button('Retry now', () => send('retry', 'retry started')) : button('Run now', trigger);
  const toggle = job.status === 'paused'
    ? button('Resume', () => send('resume', 'resumed'))
    : button('Pause', () => send('pause', 'paused'));
  return html`
    ${can.trigger && job.status !== 'cancelled' && html`
      ${run}${(job.cron_expression || job.interval || job.rrule) && button('Backfill', () => backfill(job, onChange))}`}
    ${can.write && html`
      ${active && toggle}
      <a class="button" href=${jobLink(job.id, { edit: 1 })}>Edit</a>
      <a class="button" href="#/jobs/new${query({ like: job.id })}">Clone</a>
      ${active && button('Cancel', cancel)}
      <${ActionButton} class="danger" run=${remove}>Delete<//>`}`;
}
