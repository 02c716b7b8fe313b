// The health of a recurring or manual job.
import { html } from '../standalone.module.js';
import { FAILURES } from '../components/status.js';
import { dateTime } from '../lib/format.js';

/** @type {(health: Api.JobHealth) => string} */
export const unhealthyLabel = ({ reason = 'unknown' }) => `Unhealthy: ${reason.replaceAll('_', ' ')}`;

/** @type {(job: Api.Job) => boolean} only an acknowledgment makes a job healthy while its last outcome is a failure */
export const isAcknowledged = job => job.health?.status === 'healthy' && FAILURES.includes(job.last_outcome ?? '');

/** @param {{health: Api.JobHealth, zone: string}} props */
export function UnhealthyNotice({ health, zone }) {
  const { since, detail } = health;
  return html`
    <section class="notice bad stack compact" aria-label="Health">
      <span><b>${unhealthyLabel(health)}</b>${since && ` since ${dateTime(since, zone)}`}</span>
      ${detail && html`<bdi>${detail[0].toUpperCase()}${detail.slice(1)}</bdi>`}
    </section>`;
}
