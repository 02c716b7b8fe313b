// A table of executions.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { briefError, namespaceColumn, table } from '../components/data.js';
import { JobSummary } from '../components/job-summary.js';
import { Empty } from '../components/page.js';
import { Status } from '../components/status.js';
import { dateTime, elapsed, humanize, readableLimits, relative, timeOfDay } from '../lib/format.js';
import { executionLink } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { confirmRedelivery } from './redelivery.js';

/** @typedef {Api.SettledExecution} ExecutionRow */

/** @type {Record<string, string>} by the value of `waiting_for` */
const WAITING_REASONS = {
  queue: 'Waiting for its turn in the queue',
  worker: 'Waiting for a worker',
  earlier_execution: 'Waiting for an earlier execution to finish',
  job_paused: 'The job is paused',
  deliveries_paused: 'Deliveries are paused',
  capacity: 'Waiting for delivery capacity',
  children: 'Waiting for its children',
  event: 'Waiting for an event',
};

/** @type {(attempt: {http_status?: number, error_type?: string, error_message?: string}) => string} */
export const resultOf = ({ http_status: status, error_type: type, error_message: message }) =>
  readableLimits(message) || (status ? `HTTP ${status}` : humanize(type ?? 'completed'));

/** @type {(execution: ExecutionRow) => string|undefined} what an open execution is waiting for */
export function describeWait({ waiting_for: reason, next_attempt_at: nextAttempt, resumes_at: resumesAt }) {
  if (reason === 'sleep') {
    return `Sleeping${resumesAt ? ` until ${timeOfDay(resumesAt)}` : ''}`;
  }
  if (reason) {
    return WAITING_REASONS[reason] ?? `Waiting for ${reason.replaceAll('_', ' ')}`;
  }
  return nextAttempt && `Next attempt ${Date.parse(nextAttempt) > Date.now() ? relative(nextAttempt) : 'is due'}`;
}

/** @type {(execution: ExecutionRow) => View} */
function details(execution) {
  const last = execution.attempts.at(-1);
  const lines = [
    (last?.error_type || last?.http_status) && resultOf(last),
    describeWait(execution) ?? readableLimits(execution.reason),
  ].filter(Boolean);
  return lines.length > 0
    && html`${briefError(String(lines[0]))}${lines[1] && html`<div class="sub">${lines[1]}</div>`}`;
}

/**
 * @param {object} props
 * @param {ExecutionRow[]} props.executions
 * @param {View} props.empty
 * @param {boolean} [props.showsJob]
 * @param {string} [props.zone] defaults to the browser's
 * @param {Rights} [props.can] enables the redelivery of executions that didn't complete
 * @param {() => void} [props.onChange] called after a redelivery
 */
export function ExecutionTable({ executions, empty, showsJob = true, zone, can, onChange }) {
  if (executions.length === 0) {
    return html`<${Empty}>${empty}<//>`;
  }
  /** @param {ExecutionRow} row */
  const hrefOf = row => linkOf(row, executionLink(row.job_id, row.scheduled_at));
  /** @param {ExecutionRow} row */
  const canRedeliver = row => can?.trigger && row.outcome && row.outcome !== 'completed';
  return table(executions, [
    showsJob && {
      label: 'Job',
      class: 'lead job',
      cell: row => html`
        <${JobSummary} id=${row.job_id} name=${row.job_name} handler=${row.handler} queue=${row.queue}
          payload=${row.payload_preview} href=${hrefOf(row)} />`,
    },
    showsJob && namespaceColumn(),
    {
      label: `Scheduled time${zone ? ` (${zone})` : ''}`,
      class: showsJob ? 'time' : 'lead time',
      cell: row => html`
        ${showsJob
          ? timeOfDay(row.scheduled_at)
          : html`<a class="main" href=${hrefOf(row)}>${dateTime(row.scheduled_at, zone, true)}</a>`}
        <div class="sub">${relative(row.scheduled_at)}${row.origin !== 'scheduled' && `, ${row.origin}`}</div>`,
    },
    { label: 'State', class: 'tight', cell: row => html`<${Status} of=${row.state} />` },
    { label: 'Result', class: 'text', cell: details },
    !showsJob && executions.some(row => row.attempts.at(-1)?.worker)
      && { label: 'Worker', class: 'text', cell: row => row.attempts.at(-1)?.worker },
    {
      label: 'Duration',
      class: 'number',
      cell: row => row.attempts.slice(-1).map(({ attempt, response_time_ms: millis }) => html`
        ${elapsed(totalMillis(row) ?? millis)}${attempt > 1 && html`<div class="sub">attempt ${attempt}</div>`}`)[0],
    },
    executions.some(canRedeliver) && {
      label: 'Actions',
      class: 'actions',
      cell: row => canRedeliver(row) && html`
        <${ActionButton} class="plain" run=${() => confirmRedelivery(row, onChange, true)}>Redeliver<//>`,
    },
  ], row => `${row.namespace}/${row.execution_id}`);
}

/** @type {(row: Pick<Api.Execution, 'first_started_at'|'attempts'>) => number|undefined} includes suspensions */
function totalMillis({ first_started_at: start, attempts }) {
  const end = attempts.at(-1)?.ended_at;
  return start && end && end >= start ? Date.parse(end) - Date.parse(start) : undefined;
}
