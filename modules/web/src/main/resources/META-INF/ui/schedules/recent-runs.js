// A strip with one linked mark for each of a job's latest executions.
import { html } from '../standalone.module.js';
import { muted } from '../components/data.js';
import { stateOf, statusColor, statusIcon, statusLabel } from '../components/status.js';
import { dateTime } from '../lib/format.js';
import { executionLink, jobLink } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { isAwaitingRun } from './open-work.js';
import { byTime, MAX_RUNS } from './schedule-activity.js';

/**
 * @import { Activity } from './schedule-activity.js'
 * @typedef {{scheduled_at: string, state: string, href: string}} Mark
 */

/** @type {(job: Api.Job, activity: Activity) => Mark[]} */
function marksOf(job, { runs, open, dependency }) {
  /** @type {(at: string, state: string, href?: string) => Mark} */
  const markOf = (at, state, href = executionLink(job.id, at)) => ({ scheduled_at: at, state, href });
  const marks = [
    ...dependency.run && isAwaitingRun(dependency) ? [markOf(dependency.run, 'waiting', jobLink(job.id))] : [],
    ...runs.map(run => markOf(run.scheduled_at, run.outcome ?? 'open')),
    ...open.map(run => markOf(run.scheduled_at, stateOf(run))),
  ];
  return [...new Map(marks.map(each => [each.scheduled_at, each])).values()].sort(byTime).slice(-MAX_RUNS);
}

/** @type {(job: Api.Job, mark: Mark) => View} */
function mark(job, { scheduled_at: at, state, href }) {
  const label = `${statusLabel(state)}, ${dateTime(at, undefined, true)}`;
  return html`
    <a key=${at} class=${statusColor(state)} href=${linkOf(job, href)} title=${label}
      aria-label=${label}>${statusIcon(state)}</a>`;
}

/** @param {{job: Api.Job, activity?: Activity|null}} props */
export function RecentRuns({ job, activity }) {
  if (!activity) {
    return muted(activity === null ? 'Unavailable' : 'Loading…');
  }
  const marks = marksOf(job, activity);
  return marks.length === 0
    ? muted('None recorded')
    : html`<div class="runs">${marks.map(each => mark(job, each))}</div>`;
}
