// A job's page: its problems, history, dependencies, settings, next executions and trends.
import { html } from '../standalone.module.js';
import { CopyButton } from '../components/controls.js';
import { muted, relativeTime } from '../components/data.js';
import { titleOf } from '../components/job-summary.js';
import { loaded, Page, Panel } from '../components/page.js';
import { usePages } from '../components/paging.js';
import { JobStatus } from '../components/status.js';
import { ExecutionTable } from '../executions/execution-table.js';
import { LeaseTable, loadLeases } from '../executions/leases.js';
import { ParentNotice, useParent } from '../executions/steps.js';
import { get } from '../lib/api.js';
import { dateTime, relative } from '../lib/format.js';
import { jobPath, query } from '../lib/links.js';
import { scanList } from '../lib/scan.js';
import { displayZone, offsetName } from '../lib/time.js';
import { useData } from '../lib/use-data.js';
import { DependencyGraph } from './dependency-graph.js';
import { Explain } from './explain.js';
import { JobActions } from './job-actions.js';
import { loadJob } from './job-api.js';
import { ExportPanel } from './job-export.js';
import { UnhealthyNotice } from './job-health.js';
import { LastFailure, loadLastFailure, MissingSecrets } from './job-problems.js';
import { JobSettings } from './job-settings.js';
import { JobTrends } from './job-trends.js';
import { loadUndeliveredOf, UndeliveredWarning } from './notifications.js';

const HISTORY_PAGE_SIZE = 10;

/** @param {string} id */
async function load(id) {
  /** @type {[import('./job-api.js').StoredJob, Api.DueInstants, Api.Job[], {items: Api.SettledExecution[]}]} */
  const [stored, { next, retry_summary: retries }, undelivered, { items: open }] = await Promise.all([
    loadJob(id),
    get(`${jobPath(id)}/next?count=5`),
    loadUndeliveredOf(id),
    scanList('/executions', 'executions', { job: id, status: 'open' }, { size: HISTORY_PAGE_SIZE }),
  ]);
  const canLease = stored.settings.has('handler') || stored.settings.has('completion');
  const [failure, leases] = await Promise.all([loadLastFailure(stored.job), canLease ? loadLeases({ job: id }) : []]);
  return { ...stored, open, failure, next, retries, undelivered, leases };
}

/** @param {PageProps} props */
export function JobPage({ route: { rest: [id] }, user, can }) {
  const source = useData(() => load(id), [id], 5);
  const history = usePages(`${jobPath(id)}/executions`, 'executions', { size: HISTORY_PAGE_SIZE, refreshSeconds: 5 });
  const reload = () => {
    source.reload();
    history.source.reload();
  };
  const content = loaded(source, ({ job, settings, schema, open, failure, next, retries, undelivered, leases }) => {
    const zone = displayZone(job.time_zone);
    /** @type {Api.Execution[]} */
    const executions = history.source.data?.items ?? [];
    // The server also lists an execution that has started and is being retried. That one belongs in the history.
    const started = [...executions.filter(each => each.attempts.length > 0), ...open].map(each => each.scheduled_at);
    const rows = [
      ...open,
      ...executions.filter(each => !open.some(other => other.execution_id === each.execution_id))
        .map(each => inHistoryOf(job, each)),
    ];
    const times = next.map(each => each.scheduled_at).filter(time => !started.includes(time));
    return html`
      <${MissingSecrets} job=${job} />
      ${job.health?.status === 'unhealthy' && html`<${UnhealthyNotice} health=${job.health} zone=${zone} />`}
      ${failure && html`<${LastFailure} job=${job} execution=${failure} />`}
      <div class="row">
        <${JobStatus} job=${job} hasRunning=${open.some(each => each.state === 'running')} />
        <span><code>${id}</code><${CopyButton} text=${id} label="the job ID" /></span>
        ${job.reason && html`<bdi class="muted">${job.reason}</bdi>`}
        ${job.paused_until && muted(`until ${dateTime(job.paused_until, zone)}`)}
        ${job.health?.last_success_at && html`
          <span class="muted">Last success: ${relativeTime(job.health.last_success_at)}</span>`}
      </div>
      ${job.child_key !== undefined && html`<${Parent} id=${id} at=${job.timestamp} />`}
      <${UndeliveredWarning} jobs=${undelivered} />
      ${leases.length > 0 && html`<${Panel} title="In progress" flush><${LeaseTable} leases=${leases} /><//>`}
      <${DependencyGraph} id=${id} />
      <${Panel} title="History" flush actions=${html`<a href="#/executions${query({ job: id })}">Filter</a>`}>
        ${loaded(history.source, () => html`
          <${ExecutionTable} executions=${rows} showsJob=${false} zone=${zone} can=${can} onChange=${reload}
            empty="This job hasn't run yet." />`)}
        ${history.pager}
      <//>
      <div class="columns">
        <${Panel} title="Settings">
          <${JobSettings} job=${job} settings=${settings} schema=${schema} zone=${zone} retries=${retries} />
        <//>
        <div class="stack">
          <${NextExecutions} job=${job} times=${times} zone=${zone} />
          <${Explain} id=${id} zone=${zone} />
          <${ExportPanel} job=${settings} id=${id} user=${user} />
        </div>
      </div>
      ${(job.type !== 'one_time' || executions.length > 1) && html`
        <${JobTrends} id=${id} next=${times} lastChange=${executions[0]?.recorded_at} />`}`;
  });
  const job = source.data?.job;
  const actions = job && html`
    <${JobActions} job=${job} hasOpen=${Boolean(source.data?.open.length)} failure=${source.data?.failure}
      can=${can} onChange=${reload} />`;
  return html`<${Page} title=${titleOf(job ?? { id })} parent=${['Jobs', '#/jobs']} actions=${actions}>${content}<//>`;
}

/** @param {{id: string, at: string}} props */
function Parent({ id, at }) {
  const parent = useParent({ job_id: id, scheduled_at: at });
  return parent ? html`<${ParentNotice} parent=${parent} />` : null;
}

/**
 * Adds the members that a job's history leaves out.
 * @type {(job: Api.Job, execution: Api.Execution) => import('../executions/execution-table.js').ExecutionRow}
 */
function inHistoryOf(job, execution) {
  const isDue = Date.parse(execution.scheduled_at) <= Date.now();
  const openState = job.retrying && execution.attempts.length > 0 ? 'retrying' : isDue ? 'open' : 'scheduled';
  return { job_id: job.id, state: execution.outcome ?? openState, ...execution };
}

/** @param {{job: Api.Job, times: string[], zone: string}} props */
function NextExecutions({ job, times, zone }) {
  /** @param {number} i */
  const followsTransition = i => i > 0 && offsetName(times[i], zone) !== offsetName(times[i - 1], zone);
  const isAwaiting = job.after && job.status === 'pending';
  const unscheduled = isAwaiting ? 'The job runs after its predecessors.' : 'No executions are scheduled.';
  const none = job.status === 'paused' ? 'None while the job is paused.' : unscheduled;
  return html`
    <${Panel} title="Next executions" actions=${html`<small>${zone}</small>`}>
      ${times.length === 0 ? muted(none) : html`
        <ul class="plain">${times.map((time, i) => html`
          <li>
            ${dateTime(time, zone, true)} ${muted(relative(time))}${' '}
            ${followsTransition(i) && html`<span class="tag">DST change</span>`}
          </li>`)}</ul>`}
    <//>`;
}
