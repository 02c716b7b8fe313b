// Status badges for jobs and executions.
import { html } from './standalone.module.js';
import { timeOfDay } from './format.js';

/** The color class and label of each job status and execution outcome. */
const STATUSES = {
  pending: ['calm', 'Pending'],
  in_progress: ['busy', 'Running'],
  paused: ['warn', 'Paused'],
  completed: ['good', 'Completed'],
  failed: ['bad', 'Failed'],
  timeout: ['bad', 'Timed out'],
  cancelled: ['calm', 'Cancelled'],
  skipped: ['warn', 'Skipped'],
  missed: ['warn', 'Missed'],
  unknown: ['warn', 'Unknown'],
  retrying: ['warn', 'Retrying'],
};

/** @type {(status: string) => string} */
export const statusLabel = status => STATUSES[status]?.[1] || status;

/** @param {{of: string}} props */
export const Status = ({ of }) => html`<span class="state ${STATUSES[of]?.[0] || 'calm'}">${statusLabel(of)}</span>`;

/**
 * Shows a job's status and, while it is retrying, the number and time of its next attempt.
 * @param {{job: object}} props
 */
export function JobStatus({ job }) {
  if (!job.retrying) {
    return html`<${Status} of=${job.status} />`;
  }
  const attempt = `attempt ${job.attempts_made + 1} of ${job.attempts_limit}`;
  // The time is in the past while the attempt is in flight, or is delayed by a queue or a pause.
  const when = Date.parse(job.next_attempt_at) > Date.now() ? 'next at' : 'due since';
  return html`
    ${job.status === 'paused' && html`<${Status} of="paused" /> `}
    <span class="state warn wrap">Retrying, ${attempt}, ${when} ${timeOfDay(job.next_attempt_at)}</span>`;
}
