// Status badges for jobs and executions.
import { html } from '../standalone.module.js';
import { humanize, timeOfDay } from '../lib/format.js';
import { icon } from './icons.js';

/** @import { IconName } from './icons.js' */

export const OUTCOMES = ['completed', 'failed', 'timeout', 'missed', 'skipped', 'cancelled', 'unknown'];
/** The outcomes that make a schedule unhealthy. */
export const FAILURES = ['failed', 'timeout', 'missed', 'unknown'];

/** @type {Record<string, [color: string, label: string, icon: IconName]>} by job status, execution state or outcome */
const STATUSES = {
  pending: ['calm', 'Pending', 'clock'],
  scheduled: ['calm', 'Scheduled', 'clock'],
  waiting: ['calm', 'Waiting', 'clock'],
  queued: ['calm', 'Waiting', 'clock'],
  sleeping: ['asleep', 'Sleeping', 'moon'],
  in_progress: ['busy', 'Running', 'play'],
  running: ['busy', 'Running', 'play'],
  leased: ['busy', 'Running', 'play'],
  retrying: ['warn', 'Retrying', 'retry'],
  paused: ['warn', 'Paused', 'pause'],
  completed: ['good', 'Completed', 'check'],
  failed: ['bad', 'Failed', 'cross'],
  timeout: ['bad', 'Timed out', 'cross'],
  cancelled: ['calm', 'Cancelled', 'minus'],
  skipped: ['warn', 'Skipped', 'minus'],
  missed: ['warn', 'Missed', 'warning'],
  unknown: ['warn', 'Unknown', 'warning'],
};

/** @type {(status: string) => string} */
export const statusLabel = status => STATUSES[status]?.[1] || humanize(status);

/** @type {(status: string) => string} */
export const statusColor = status => STATUSES[status]?.[0] || 'calm';

/** @type {(status: string) => View} */
export const statusIcon = status => icon(STATUSES[status]?.[2] ?? 'clock');

/** @type {(execution: {state?: string, sleeping?: boolean}) => string} the API counts sleeping as waiting */
export const stateOf = ({ state = 'unknown', sleeping }) => sleeping ? 'sleeping' : state;

/** @param {{of: string}} props */
export const Status = ({ of }) =>
  html`<span class="state ${statusColor(of)}">${statusIcon(of)}${statusLabel(of)}</span>`;

/**
 * Shows a job's status with the end of its sleep, or the number and time of its next retry.
 * @param {{job: Api.Job, hasRunning?: boolean}} props a recurring job stays pending while its executions run
 */
export function JobStatus({ job, hasRunning }) {
  if (hasRunning && job.status === 'pending') {
    return html`<${Status} of="running" />`;
  }
  if (job.sleeping && job.status !== 'paused') {
    const end = { event: 'an event arrives', children: 'its children end' }[String(job.waiting_for)]
      ?? (job.resumes_at && timeOfDay(job.resumes_at));
    return html`<span class="state asleep wrap">${icon('moon')}Sleeping${end && ` until ${end}`}</span>`;
  }
  if (!job.next_attempt_at) {
    return html`<${Status} of=${job.status} />`;
  }
  const attempt = `attempt ${(job.attempts_made ?? 0) + 1} of ${job.attempts_limit}`;
  if (job.waiting_for === 'job_paused') {
    return html`<${Status} of="paused" /> <span class="state wrap">${icon('retry')}Retry held, ${attempt}</span>`;
  }
  // The time is in the past while the attempt is in flight, or is delayed by a queue or a pause.
  const when = Date.parse(job.next_attempt_at) > Date.now() ? 'next at' : 'due since';
  return html`
    ${job.status === 'paused' && html`<${Status} of="paused" /> `}
    <span class="state warn wrap">
      ${icon('retry')}Retrying, ${attempt}, ${when} ${timeOfDay(job.next_attempt_at)}
    </span>`;
}
