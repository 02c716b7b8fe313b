// The health of a schedule. It is green only if the work of the latest scheduled time is done.
import { html } from '../standalone.module.js';
import { briefError, muted } from '../components/data.js';
import { asSentence } from '../components/page.js';
import { FAILURES, JobStatus, statusIcon, statusLabel } from '../components/status.js';
import { resultOf } from '../executions/execution-table.js';
import { isAcknowledged } from '../jobs/job-health.js';
import { dateTime, humanize, inLocalTime, readableLimits } from '../lib/format.js';
import { jobLink } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { openWork } from './open-work.js';

/** @import { Activity } from './schedule-activity.js' */

/** @type {(runs: Api.Execution[]) => string|undefined} */
function lastError(runs) {
  const failure = runs.findLast(run => FAILURES.includes(run.outcome ?? ''));
  const attempt = failure?.attempts.at(-1);
  return attempt ? resultOf(attempt) : readableLimits(failure?.reason);
}

/** @type {(runs: Api.Execution[]) => string|undefined} is newer than the health's detail, which isn't updated */
function currentError(runs) {
  const attempt = runs.findLast(run => !run.outcome)?.attempts.findLast(each => each.error_type);
  return attempt && `The last error was: ${resultOf(attempt)}`;
}

/** @type {(job: Api.Job, runs: Api.Execution[]) => View} describes the last outcome, unless the work was done */
function undoneWork(job, runs) {
  const { outcome = 'completed', reason, scheduled_at: at = '' } = runs.findLast(run => run.outcome) ?? {};
  // A slow execution can succeed after the next was skipped. A job that runs after failures is skipped by design.
  const isExpectedSkip = outcome === 'skipped' && (Date.parse(at) <= Date.parse(job.health?.last_success_at ?? '')
    || ['failed', 'upstream_failed'].includes(job.after_outcome ?? ''));
  if (outcome === 'completed' || isExpectedSkip) {
    return null;
  }
  if (outcome === job.last_outcome && isAcknowledged(job)) {
    return html`<span class="state calm wrap">${statusIcon(outcome)}${statusLabel(outcome)}, and acknowledged</span>`;
  }
  const label = outcome === 'skipped' ? 'Runs are being skipped' : `Last run: ${statusLabel(outcome).toLowerCase()}`;
  return html`
    <span class="state warn">${statusIcon(outcome)}${label}</span>
    ${reason && html`<div class="sub">${briefError(asSentence(inLocalTime(reason)))}</div>`}`;
}

/** @type {(job: Api.Job, predecessor: string) => View} */
const behindPause = (job, predecessor) => html`
  <span class="state warn">${statusIcon('paused')}Waits for a paused job</span>
  <div class="sub"><a href=${linkOf(job, jobLink(predecessor))}>${predecessor}</a></div>`;

/** @type {(health: Api.JobHealth, runs: Api.Execution[]) => View} */
function problem({ reason = 'unknown', since, detail }, runs) {
  const label = reason === 'paused' ? 'Paused by the server' : humanize(reason);
  const cause = (reason === 'failing' && currentError(runs))
    || (detail ? inLocalTime(detail[0].toUpperCase() + detail.slice(1)) : lastError(runs));
  return html`
    <span class="state bad">${statusIcon('failed')}${label}</span>
    ${since && html` <span class="sub">since ${dateTime(since)}</span>`}
    ${cause && html`<div class="sub">${briefError(cause)}</div>`}`;
}

/** @param {{job: Api.Job, activity?: Activity|null}} props */
export function ScheduleHealth({ job, activity }) {
  const work = activity && openWork(job, activity);
  const pause = job.status === 'paused' && job.health?.reason !== 'paused'
    && html`<div><${JobStatus} job=${job} /></div>`;
  if (job.health?.reason) {
    return html`${problem(job.health, activity?.runs ?? [])}${pause}${work}`;
  }
  if (pause) {
    return html`${pause}${work}`;
  }
  if (!activity) {
    return muted(activity === null ? 'Unavailable' : 'Loading…');
  }
  const { paused } = activity.dependency;
  const concern = paused ? behindPause(job, paused) : undoneWork(job, activity.runs);
  if (concern || work) {
    return html`${concern}${work}`;
  }
  return job.last_outcome || job.health?.last_success_at || activity.runs.some(run => run.outcome)
    ? html`<span class="state good">${statusIcon('completed')}Healthy</span>`
    : html`<span class="state calm">${statusIcon('pending')}No runs yet</span>`;
}
