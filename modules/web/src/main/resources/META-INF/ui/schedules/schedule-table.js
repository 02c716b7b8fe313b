// A table of schedules with their health and recent runs.
import { html } from '../standalone.module.js';
import { briefError, muted, namespaceColumn, relativeTime, table } from '../components/data.js';
import { titleOf } from '../components/job-summary.js';
import { asSentence } from '../components/page.js';
import { JobStatus, statusIcon } from '../components/status.js';
import { resultOf } from '../executions/execution-table.js';
import { describeSchedule } from '../jobs/schedule-text.js';
import { dateTime, humanize, inLocalTime, readableLimits } from '../lib/format.js';
import { jobLink, query } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { loadPausedPredecessors } from './paused-predecessors.js';
import { loadRuns, RecentRuns } from './recent-runs.js';
import { REFRESH_SECONDS } from './schedule-count.js';

const FAILURES = ['failed', 'timeout', 'missed', 'unknown'];
/** With these reasons, the stalled execution may have no attempt, and so be missing from the recent runs. */
const STALLS = ['no_worker', 'blocked', 'overdue'];

/** @type {(job: Api.Job) => string} */
const openExecutions = job => linkOf(job, `#/executions${query({ job: job.id, status: 'open' })}`);

/** @type {(job: Api.Job) => string} */
const keyOf = job => `${job.namespace}/${job.id}`;

/** @type {(runs: Api.Execution[]) => string|undefined} */
function lastError(runs) {
  const failure = runs.findLast(run => FAILURES.includes(run.outcome ?? ''));
  const attempt = failure?.attempts.at(-1);
  return attempt ? resultOf(attempt) : readableLimits(failure?.reason);
}

/**
 * Describes a job that the API calls healthy, which it also does while one execution sleeps or runs for weeks.
 * @type {(job: Api.Job, runs: Api.Execution[]) => View}
 */
function activity(job, runs) {
  const last = runs.findLast(run => run.outcome);
  // A dependent job is also skipped by design, such as one that runs only after a failure.
  const isSkipping = (!job.after || job.sleeping)
    && last?.outcome === 'skipped' && last.scheduled_at > (job.health?.last_success_at ?? '');
  if (!isSkipping && !job.sleeping && !job.retrying) {
    return html`<span class="state good">${statusIcon('completed')}Healthy</span>`;
  }
  return html`
    ${isSkipping && html`
      <span class="state warn">${statusIcon('skipped')}Runs are being skipped</span>
      ${last.reason && html`<div class="sub">${briefError(asSentence(inLocalTime(last.reason)))}</div>`}`}
    ${(job.sleeping || job.retrying || job.status === 'in_progress') && html`
      <div>
        <a href=${openExecutions(job)}><${JobStatus} job=${job} /></a>
      </div>`}`;
}

/** @type {(runs: Api.Execution[]) => string|undefined} is newer than the health's detail, which isn't updated */
function currentError(runs) {
  const attempt = runs.findLast(run => !run.outcome)?.attempts.findLast(each => each.error_type);
  return attempt && `The last error was: ${resultOf(attempt)}`;
}

/** @type {(job: Api.Job, predecessor: string) => View} */
const behindPause = (job, predecessor) => html`
  <span class="state warn">${statusIcon('paused')}Waits for a paused job</span>
  <div class="sub"><a href=${linkOf(job, jobLink(predecessor))}>${predecessor}</a></div>`;

/** @type {(job: Api.Job, runs: Api.Execution[], pausedPredecessor?: string) => View} */
function health(job, runs, pausedPredecessor) {
  const { reason, since, detail } = job.health ?? {};
  const status = html`<div><${JobStatus} job=${job} /></div>`;
  if (!reason) {
    if (job.status === 'paused') {
      return status;
    }
    return pausedPredecessor ? behindPause(job, pausedPredecessor) : activity(job, runs);
  }
  const label = reason === 'paused' ? 'Paused by the server' : humanize(reason);
  const cause = (reason === 'failing' && currentError(runs))
    || (detail ? inLocalTime(detail[0].toUpperCase() + detail.slice(1)) : lastError(runs));
  return html`
    <span class="state bad">${statusIcon('failed')}${label}</span>
    ${since && html` <span class="sub">since ${dateTime(since)}</span>`}
    ${cause && html`<div class="sub">${briefError(cause)}</div>`}
    ${STALLS.includes(reason) && html`<div class="sub"><a href=${openExecutions(job)}>Open executions</a></div>`}
    ${job.status === 'paused' && reason !== 'paused' && status}`;
}

/** @type {(job: Api.Job) => View} */
function nextRun({ status, next_due: due }) {
  return due && status !== 'paused' ? html`${Date.parse(due) < Date.now() && 'due '}${relativeTime(due)}` : muted('–');
}

/** @param {{jobs: Api.Job[]}} props */
export function ScheduleTable({ jobs }) {
  const { data: runs } = useData(() => Promise.all(jobs.map(loadRuns)), jobs.map(keyOf), REFRESH_SECONDS);
  const { data: paused } = useData(() => loadPausedPredecessors(jobs), jobs.map(keyOf), REFRESH_SECONDS);
  /** @param {Api.Job} job */
  const runsOf = job => runs?.[jobs.indexOf(job)];
  return html`<div class="schedules">${table(jobs, [
    {
      label: 'Schedule',
      class: 'lead',
      cell: job => html`
        <a class="main" href=${linkOf(job, jobLink(job.id))} title=${job.id}><bdi>${titleOf(job)}</bdi></a>
        <div class="sub" title=${job.cron_expression ?? job.rrule}>
          ${describeSchedule(job)}${job.time_zone && ` (${job.time_zone})`}
        </div>`,
    },
    namespaceColumn(),
    { label: 'Health', class: 'text', cell: job => health(job, runsOf(job) ?? [], paused?.[jobs.indexOf(job)]) },
    {
      label: 'Last success',
      class: 'time',
      cell: job => job.health?.last_success_at ? relativeTime(job.health.last_success_at) : muted('None recorded'),
    },
    { label: 'Next run', class: 'time', cell: nextRun },
    { label: 'Recent runs', class: 'strip', cell: job => html`<${RecentRuns} job=${job} runs=${runsOf(job)} />` },
  ], keyOf)}</div>`;
}
