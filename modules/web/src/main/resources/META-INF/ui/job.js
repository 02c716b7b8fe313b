// A job's page: its settings, next executions and history.
import { html, useState } from './standalone.module.js';
import { get, jobLink, jobPath, post, query, request } from './api.js';
import { confirm, toast } from './dialogs.js';
import { Executions } from './executions.js';
import { Explain } from './explain.js';
import { dateTime, duration, plural, relative } from './format.js';
import { loadJob } from './job-api.js';
import { EditJob, NewJob } from './job-form.js';
import { indent } from './json-text.js';
import { describeRule, loadUndeliveredOf, UndeliveredWarning } from './notifications.js';
import { ActionButton, Empty, Loaded, Page, Panel } from './parts.js';
import { describeSchedule } from './schedule-text.js';
import { JobStatus } from './status.js';
import { displayZone, offsetName } from './time.js';
import { useData } from './use-data.js';

const FINAL_STATUSES = ['completed', 'failed', 'timeout', 'cancelled'];

/** @param {import('./app.js').PageProps} props */
export function JobPage({ route: { rest: [id], search }, can }) {
  if (id === 'new' && !search.has('id')) {
    return html`<${NewJob} cloneOf=${search.get('like')} />`;
  }
  return search.has('edit') ? html`<${EditJob} id=${id} />` : html`<${JobDetails} id=${id} can=${can} />`;
}

/** @param {string} id */
async function load(id) {
  const [stored, { next }, { executions }, undelivered] = await Promise.all([
    loadJob(id),
    get(`${jobPath(id)}/next?count=8`),
    get(`${jobPath(id)}/executions?limit=30`),
    loadUndeliveredOf(id),
  ]);
  return { ...stored, next, executions, undelivered };
}

/** @param {{id: string, can: import('./app.js').Permissions}} props */
function JobDetails({ id, can }) {
  const source = useData(() => load(id), [id], 5);
  const [explained, setExplained] = useState(null);
  const content = ({ job, settings, next, executions, undelivered }) => {
    const zone = displayZone(job.time_zone);
    return html`
      <div class="row">
        <${JobStatus} job=${job} />
        ${job.name && html`<code>${id}</code>`}
        ${job.reason && html`<span class="muted">${job.reason}</span>`}
        ${job.paused_until && html`<span class="muted">until ${dateTime(job.paused_until, zone)}</span>`}
      </div>
      <${UndeliveredWarning} jobs=${undelivered} />
      <div class="columns">
        <div class="stack">
          <${Panel} title="Details"><${Settings} job=${job} payload=${settings.get('payload')} zone=${zone} /><//>
          <${Explain} id=${id} zone=${zone} execution=${explained} />
        </div>
        <${NextExecutions} job=${job} next=${next} executions=${executions} zone=${zone} />
      </div>
      <${Panel} title="History" flush>
        <${Executions} executions=${executions} job=${job} zone=${zone} can=${can} onChange=${source.reload}
          onExplain=${execution => setExplained({ ...execution })} />
      <//>`;
  };
  const job = source.data?.job;
  const actions = job && html`<${Actions} job=${job} can=${can} onChange=${source.reload} />`;
  return html`
    <${Page} title=${job?.name || id} actions=${actions}><${Loaded} source=${source} render=${content} /><//>`;
}

/** @param {{job: object, can: import('./app.js').Permissions, onChange: () => void}} props */
function Actions({ job, can, onChange }) {
  const name = job.name || job.id;
  const path = jobPath(job.id);
  const active = !FINAL_STATUSES.includes(job.status);
  const send = async (action, result) => {
    await post(`${path}/${action}`).finally(onChange);
    toast(`${name}: ${result}.`);
  };
  const button = (label, action, result) =>
    html`<${ActionButton} key=${action} run=${() => send(action, result)}>${label}<//>`;
  const cancel = () => confirm({
    title: `Cancel ${name}?`,
    text: 'The job stops permanently. Its history is kept.',
    action: 'Cancel',
    run: () => send('cancel', 'cancelled'),
  });
  const remove = () => confirm({
    title: `Delete ${name}?`,
    text: 'The job and its history are permanently deleted.',
    action: 'Delete',
    run: async () => {
      await request('DELETE', path);
      toast(`${name}: deleted.`);
      location.hash = '#/jobs';
    },
  });
  // Triggering a retrying job would add a second execution. A retry keeps the execution and its webhook-id.
  const run = job.retrying ? button('Retry now', 'retry', 'retry started') : button('Run now', 'trigger', 'triggered');
  const toggle = job.status === 'paused' ? button('Resume', 'resume', 'resumed') : button('Pause', 'pause', 'paused');
  return html`
    ${can.trigger && job.status !== 'cancelled' && run}
    ${can.write && html`
      ${active && toggle}
      <a class="button" href=${jobLink(job.id, { edit: 1 })}>Edit</a>
      <a class="button" href="#/jobs/new${query({ like: job.id })}">Clone</a>
      ${active && html`<${ActionButton} run=${cancel}>Cancel<//>`}
      <${ActionButton} class="danger" run=${remove}>Delete<//>`}`;
}

/** @param {{job: object, next: object[], executions: object[], zone: string}} props */
function NextExecutions({ job, next, executions, zone }) {
  // The server also lists an execution that has started and is being retried. That one belongs in the history.
  const started = executions.filter(each => each.attempts.length > 0).map(each => each.scheduled_at);
  const times = next.map(each => each.scheduled_at).filter(time => !started.includes(time));
  const followsTransition = i => i > 0 && offsetName(times[i], zone) !== offsetName(times[i - 1], zone);
  const none = job.status === 'paused' ? 'None while the job is paused.' : 'No executions are scheduled.';
  return html`
    <${Panel} title="Next executions" flush>
      ${times.length === 0 ? html`<${Empty}>${none}<//>` : html`
        <table>
          <thead><tr><th>Scheduled time (${zone})</th><td></td></tr></thead>
          <tbody>${times.map((time, i) => html`
            <tr>
              <td>
                ${dateTime(time, zone, true)} ${followsTransition(i) && html`<span class="tag">DST change</span>`}
              </td>
              <td class="tight muted">${relative(time)}</td>
            </tr>`)}</tbody>
        </table>`}
    <//>`;
}

/** @param {{job: object, payload?: string, zone: string}} props `payload` is JSON text */
function Settings({ job, payload, zone }) {
  const labels = Object.entries(job.labels || {}).map(([key, value]) => `${key}:${value}`);
  const rows = [
    ['Schedule', job.timestamp
      ? html`<span title=${job.timestamp}>Once, ${dateTime(job.timestamp, zone, true)}</span>`
      : describeSchedule(job)],
    ['Time zone', job.time_zone],
    ['Exclusion calendars', job.exclude_calendars?.join(', ')],
    ['Receiver', job.webhook_url ? html`<code>${job.webhook_method || 'POST'} ${job.webhook_url}</code>` : 'None'],
    ['OAuth 2.0', job.oauth2 && html`Client <code>${job.oauth2.client_id}</code> at <code>${job.oauth2.token_url}</code>`],
    ['Queue', job.queue && html`<a href="#/jobs${query({ queue: job.queue })}">${job.queue}</a>`],
    ['Labels', labels.length > 0 && labels.map(label => html`
      <a class="tag" href="#/jobs${query({ label })}">${label}</a>`)],
    ['Timeout', job.timeout && duration(job.timeout)],
    ['On failure', job.on_failure && describeRule(job.on_failure)],
    ['On success', job.on_success && describeRule(job.on_success)],
    ['Pause after', job.pause_after_failures && plural(job.pause_after_failures, 'consecutive failure')],
    ['Description', job.description],
    ['Created', dateTime(job.created_at, zone)],
  ];
  return html`
    <dl class="facts">
      ${rows.filter(([, value]) => value).map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}
    </dl>
    ${payload !== undefined && html`<p class="muted">Payload</p><pre tabindex="0">${indent(payload)}</pre>`}
    ${job.payload_base64 && html`<p class="muted">Payload (base64)</p><pre tabindex="0">${job.payload_base64}</pre>`}`;
}
