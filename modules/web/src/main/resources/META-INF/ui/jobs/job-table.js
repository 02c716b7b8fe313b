// A table of jobs, which the user can select.
import { html } from '../standalone.module.js';
import { muted, namespaceColumn, relativeTime, table } from '../components/data.js';
import { icon } from '../components/icons.js';
import { JobSummary } from '../components/job-summary.js';
import { JobStatus } from '../components/status.js';
import { exactName, hostOf, plural } from '../lib/format.js';
import { jobLink } from '../lib/links.js';
import { linkOf, pathOf } from '../lib/namespace.js';
import { scanList } from '../lib/scan.js';
import { useData } from '../lib/use-data.js';
import { unhealthyLabel } from './job-health.js';
import { describeSchedule } from './schedule-text.js';

/** @import { JobRow } from './job-search.js' */

/** @type {(job: Api.Job) => View} */
function nextExecution(job) {
  // A paused job won't run at next_due, and a retrying or running one-time job has already started.
  const hasStarted = job.retrying || job.sleeping || job.status === 'in_progress';
  const isHidden = job.status === 'paused' || (hasStarted && job.type === 'one_time');
  return job.next_due && !isHidden ? relativeTime(job.next_due) : null;
}

/** @param {{job: Api.Job}} props */
function ScheduleStatus({ job }) {
  const path = pathOf(job, '/executions');
  const running = useData(() => scanList(path, 'executions', { job: job.id, status: 'running' }, { size: 1 }),
    [path, job.id, job.revision]);
  return html`<${JobStatus} job=${job} hasRunning=${Boolean(running.data?.items.length)} />`;
}

/** @param {{jobs: JobRow[], selected: JobRow[], onSelect: ((jobs: JobRow[]) => void)|false}} props */
export function JobTable({ jobs, selected, onSelect }) {
  const allSelected = selected.length === jobs.length;
  return table(jobs, [
    onSelect && {
      label: 'Select',
      class: 'select',
      header: html`
        <label>
          <input type="checkbox" checked=${allSelected} onChange=${() => onSelect(allSelected ? [] : jobs)} />
          <span class="unseen">Select all listed jobs</span>
        </label>`,
      cell: job => html`
        <input type="checkbox" aria-label="Select ${job.id}" checked=${selected.includes(job)}
          onChange=${() =>
            onSelect(selected.includes(job) ? selected.filter(each => each !== job) : [...selected, job])} />`,
    },
    {
      label: 'Job',
      class: 'lead job',
      cell: job => html`
        <${JobSummary} id=${job.id} name=${job.name} handler=${job.handler} queue=${job.queue} payload=${job.preview}
          href=${linkOf(job, jobLink(job.id))} />
        ${job.concurrency_key && html`
          <span class="tag" title="Concurrency key">${icon('key')} ${exactName(job.concurrency_key)}</span>`}
        ${Object.entries(job.labels || {}).filter(([key]) => key !== 'parent_execution' || !job.child_key)
          .map(([key, value]) => html`<span class="tag">${key}:${value}</span>`)}`,
    },
    namespaceColumn(),
    {
      label: 'Status',
      class: 'status',
      cell: job => html`
        <${job.type !== 'one_time' && job.status === 'pending' ? ScheduleStatus : JobStatus} job=${job} />
        ${job.health?.status === 'unhealthy' && html`
          <div><span class="state bad" title=${job.health.detail}>${unhealthyLabel(job.health)}</span></div>`}
        ${job.type !== 'one_time' && job.consecutive_failures && html`
          <div>${muted(plural(job.consecutive_failures, 'consecutive failure'))}</div>`}`,
    },
    { label: 'Next execution', cell: nextExecution },
    { label: 'Schedule', class: 'text', cell: describeSchedule },
    {
      label: 'Target',
      cell: job => job.webhook_url ? hostOf(job.webhook_url) : job.handler ? 'Worker' : muted('None'),
    },
  ], job => `${job.namespace}/${job.id}`);
}
