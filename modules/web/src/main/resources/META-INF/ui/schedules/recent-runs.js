// A strip with one linked mark for each of a job's latest executions.
import { html } from '../standalone.module.js';
import { muted } from '../components/data.js';
import { statusColor, statusIcon, statusLabel } from '../components/status.js';
import { get } from '../lib/api.js';
import { dateTime } from '../lib/format.js';
import { executionLink, jobPath } from '../lib/links.js';
import { linkOf, pathOf } from '../lib/namespace.js';

const MAX_RUNS = 10;

/** @type {(job: Api.Job) => Promise<Api.Execution[]|null>} oldest first; null if they can't be loaded */
export const loadRuns = job => get(pathOf(job, `${jobPath(job.id)}/executions?limit=${MAX_RUNS}`))
  .then(page => page.executions.toReversed(), () => null);

/** @type {(job: Api.Job, run: Api.Execution) => View} */
function mark(job, { scheduled_at: at, outcome, attempts }) {
  const state = outcome ?? (attempts.at(-1)?.error_type ? 'retrying' : 'open');
  const label = `${statusLabel(state)}, ${dateTime(at, undefined, true)}`;
  return html`
    <a key=${at} class=${statusColor(state)} href=${linkOf(job, executionLink(job.id, at))} title=${label}
      aria-label=${label}>${statusIcon(state)}</a>`;
}

/** @param {{job: Api.Job, runs?: Api.Execution[]|null}} props */
export function RecentRuns({ job, runs }) {
  if (!runs) {
    return muted(runs === null ? 'Unavailable' : 'Loading…');
  }
  return runs.length === 0 ? muted('None recorded') : html`<div class="runs">${runs.map(run => mark(job, run))}</div>`;
}
