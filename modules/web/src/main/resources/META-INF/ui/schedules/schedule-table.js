// A table of schedules with their health and recent runs.
import { html } from '../standalone.module.js';
import { muted, namespaceColumn, relativeTime, table } from '../components/data.js';
import { titleOf } from '../components/job-summary.js';
import { describeSchedule } from '../jobs/schedule-text.js';
import { jobLink } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { RecentRuns } from './recent-runs.js';
import { loadActivities } from './schedule-activity.js';
import { REFRESH_SECONDS } from './schedule-count.js';
import { ScheduleHealth } from './schedule-health.js';

/** @type {(job: Api.Job) => string} */
const keyOf = job => `${job.namespace}/${job.id}`;

/** @type {(job: Api.Job) => View} */
function nextRun({ status, next_due: due }) {
  return due && status !== 'paused' ? html`${Date.parse(due) < Date.now() && 'due '}${relativeTime(due)}` : muted('–');
}

/** @param {{jobs: Api.Job[]}} props */
export function ScheduleTable({ jobs }) {
  const { data, error } = useData(() => loadActivities(jobs), jobs.map(keyOf), REFRESH_SECONDS);
  /** @param {Api.Job} job */
  const propsOf = job => ({ job, activity: error ? null : data?.[jobs.indexOf(job)] });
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
    { label: 'Health', class: 'text', cell: job => html`<${ScheduleHealth} ...${propsOf(job)} />` },
    {
      label: 'Last success',
      class: 'time',
      cell: job => job.health?.last_success_at ? relativeTime(job.health.last_success_at) : muted('None recorded'),
    },
    { label: 'Next run', class: 'time', cell: nextRun },
    { label: 'Recent runs', class: 'strip', cell: job => html`<${RecentRuns} ...${propsOf(job)} />` },
  ], keyOf)}</div>`;
}
