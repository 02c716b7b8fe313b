// Status badges for jobs and executions.
import { html } from '../standalone.module.js';
import { humanize, timeOfDay } from '../lib/format.js';

/** @type {Record<string, [color: string, label: string]>} by job status, execution state or outcome */
const STATUSES = {
  pending: ['calm', 'Pending'],
  scheduled: ['calm', 'Scheduled'],
  waiting: ['calm', 'Waiting'],
  in_progress: ['busy', 'Running'],
  running: ['busy', 'Running'],
  leased: ['busy', 'Running'],
  retrying: ['warn', 'Retrying'],
  paused: ['warn', 'Paused'],
  completed: ['good', 'Completed'],
  failed: ['bad', 'Failed'],
  timeout: ['bad', 'Timed out'],
  cancelled: ['calm', 'Cancelled'],
  skipped: ['warn', 'Skipped'],
  missed: ['warn', 'Missed'],
  unknown: ['warn', 'Unknown'],
};

/** @type {(status: string) => string} */
export const statusLabel = status => STATUSES[status]?.[1] || humanize(status);

/** @type {(status: string) => string} */
export const statusColor = status => STATUSES[status]?.[0] || 'calm';

/** @param {{of: string}} props */
export const Status = ({ of }) => html`<span class="state ${statusColor(of)}">${statusLabel(of)}</span>`;

/**
 * Shows a job's status and, while it is retrying, the number and time of its next attempt.
 * @param {{job: Api.Job}} props
 */
export function JobStatus({ job }) {
  if (!job.next_attempt_at) {
    return html`<${Status} of=${job.status} />`;
  }
  const attempt = `attempt ${(job.attempts_made ?? 0) + 1} of ${job.attempts_limit}`;
  // The time is in the past while the attempt is in flight, or is delayed by a queue or a pause.
  const when = Date.parse(job.next_attempt_at) > Date.now() ? 'next at' : 'due since';
  return html`
    ${job.status === 'paused' && html`<${Status} of="paused" /> `}
    <span class="state warn wrap">Retrying, ${attempt}, ${when} ${timeOfDay(job.next_attempt_at)}</span>`;
}
