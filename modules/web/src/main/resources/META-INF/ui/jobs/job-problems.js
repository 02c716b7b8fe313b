// What a job's page starts with: its last failure, and the secrets that it lacks.
import { html } from '../standalone.module.js';
import { relativeTime } from '../components/data.js';
import { FAILURES, statusLabel } from '../components/status.js';
import { resultOf } from '../executions/execution-table.js';
import { logOf } from '../executions/worker-views.js';
import { find, get, hasStatus } from '../lib/api.js';
import { count, readableLimits } from '../lib/format.js';
import { executionLink, executionPath, queuePath } from '../lib/links.js';
import { scanList } from '../lib/scan.js';
import { useData } from '../lib/use-data.js';
import { isAcknowledged } from './job-health.js';

const EXCERPT_LINES = 3;
const MAX_CHECKED_SECRETS = 20;

/** @type {(job: Api.Job) => Promise<Api.ExecutionDetails|null>} null if the job has recovered since */
export async function loadLastFailure(job) {
  const hasFailed = FAILURES.includes(job.last_outcome ?? '');
  if (!job.retrying && !hasFailed && !FAILURES.includes(job.status)) {
    return null;
  }
  // A one-time job also fails if it is skipped.
  const status = ['retrying', ...FAILURES, ...job.type === 'one_time' ? ['skipped'] : []].join();
  const { items: [last] } = await scanList('/executions', 'executions', { job: job.id, status }, { size: 1 });
  return last ? find(executionPath(job.id, last.scheduled_at)) : null;
}

/** @param {{job: Api.Job, execution: Api.ExecutionDetails}} props */
export function LastFailure({ job, execution }) {
  const { id, consecutive_failures: failures = 0 } = job;
  const { outcome, reason, scheduled_at: scheduledAt } = execution;
  const isHandled = outcome && isAcknowledged(job);
  const attempt = execution.attempts.at(-1);
  const lines = attempt && (logOf(attempt)?.trimEnd().split('\n').slice(-EXCERPT_LINES)
    ?? (attempt.stack_trace ?? attempt.response_excerpt?.split('\n'))?.slice(0, EXCERPT_LINES));
  return html`
    <section class="notice ${isHandled ? '' : 'bad'} stack compact" aria-label="Last failure">
      <div class="row">
        <span class="grow">
          <b>${outcome ? `Last execution: ${statusLabel(outcome).toLowerCase()}` : 'Last attempt: failed'}</b>${' '}
          ${relativeTime(attempt?.ended_at ?? execution.recorded_at ?? scheduledAt)}
          ${attempt?.worker && html` on <bdi>${attempt.worker}</bdi>`}
          ${failures > 1 && ` (${count(failures)} consecutive failures)`}
          ${isHandled && ' (acknowledged)'}
        </span>
        <a href=${executionLink(id, scheduledAt)}>Open the execution</a>
      </div>
      <bdi>${[attempt && resultOf(attempt), readableLimits(reason)].filter(Boolean).join('; ')}</bdi>
      ${lines?.some(Boolean) && html`<pre tabindex="0">${lines.join('\n')}</pre>`}
    </section>`;
}

/** @type {(job: Api.Job) => Promise<string[]>} finds none if the user's key can't read secrets */
async function loadMissingSecrets(job) {
  const queue = job.queue && job.webhook_url ? await get(queuePath(job.queue)).catch(() => null) : null;
  const { signing_secret: signing, oauth2, on_failure: onFailure, on_success: onSuccess } = { ...queue, ...job };
  const text = JSON.stringify([job.webhook_url, job.webhook_headers, oauth2, onFailure, onSuccess]);
  const references = [...text.matchAll(/\{secret:([\w.-]+)\}/g)].map(match => match[1]);
  const names = [...new Set([signing, ...references])].filter(Boolean).slice(0, MAX_CHECKED_SECRETS);
  const isMissing = await Promise.all(names.map(name =>
    get(`/secrets/${encodeURIComponent(name)}`).then(() => false, error => hasStatus(error, 404))));
  return names.filter((_, i) => isMissing[i]);
}

/** @param {{job: Api.Job}} props */
export function MissingSecrets({ job }) {
  const { data: names = [] } = useData(() => loadMissingSecrets(job), [job.id], 15);
  return names.map(name => html`
    <div class="notice bad" role="status">
      <b>The secret <code>${name}</code> doesn't exist.</b> Calls that need it fail until you${' '}
      <a href="#/secrets">store it</a>.
    </div>`);
}
