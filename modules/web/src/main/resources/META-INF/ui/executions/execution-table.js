// A table of executions.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { namespaceColumn, table } from '../components/data.js';
import { Empty } from '../components/page.js';
import { Status } from '../components/status.js';
import { dateTime, elapsed, humanize, relative } from '../lib/format.js';
import { executionLink } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { redeliverRow } from './redelivery.js';

/** @typedef {Api.SettledExecution} ExecutionRow */

/** @type {Record<string, string>} by the value of `waiting_for` */
const WAITING_REASONS = {
  queue: 'Waiting for its turn in the queue',
  worker: 'Waiting for a worker',
  earlier_execution: 'Waiting for an earlier execution to finish',
  job_paused: 'The job is paused',
  deliveries_paused: 'Deliveries are paused',
  capacity: 'Waiting for delivery capacity',
};

/** @type {(attempt: {http_status?: number, error_type?: string, error_message?: string}) => string} */
export const resultOf = ({ http_status: status, error_type: type, error_message: message }) =>
  message || (status ? `HTTP ${status}` : humanize(type ?? 'completed'));

/** @type {(execution: ExecutionRow) => string|undefined} what an open execution is waiting for */
export function describeWait({ waiting_for: reason, next_attempt_at: nextAttempt }) {
  if (reason) {
    return WAITING_REASONS[reason] ?? `Waiting for ${reason.replaceAll('_', ' ')}`;
  }
  return nextAttempt && `Next attempt ${Date.parse(nextAttempt) > Date.now() ? relative(nextAttempt) : 'is due'}`;
}

/** @type {(execution: ExecutionRow) => View} */
function details(execution) {
  const last = execution.attempts.at(-1);
  const lines = [last && resultOf(last), describeWait(execution) ?? execution.reason].filter(Boolean);
  return lines.length > 0 && html`<bdi>${lines[0]}</bdi>${lines[1] && html`<div class="sub">${lines[1]}</div>`}`;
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
  /** @type {(row: ExecutionRow, text: string) => View} */
  const open = (row, text) =>
    html`<a class="main" href=${linkOf(row, executionLink(row.job_id, row.scheduled_at))}>${text}</a>`;
  /** @param {ExecutionRow} row */
  const canRedeliver = row => can?.trigger && row.outcome && row.outcome !== 'completed';
  return table(executions, [
    showsJob && { label: 'Job', class: 'lead', cell: row => open(row, row.job_id) },
    showsJob && namespaceColumn(),
    {
      label: `Scheduled time${zone ? ` (${zone})` : ''}`,
      class: showsJob ? 'time' : 'lead time',
      cell: row => html`
        ${showsJob ? dateTime(row.scheduled_at, zone, true) : open(row, dateTime(row.scheduled_at, zone, true))}
        <div class="sub">${relative(row.scheduled_at)}${row.origin !== 'scheduled' && `, ${row.origin}`}</div>`,
    },
    { label: 'State', class: 'tight', cell: row => html`<${Status} of=${row.state} />` },
    { label: 'Result', class: 'text', cell: details },
    { label: 'Attempts', class: 'number', cell: row => row.attempts.at(-1)?.attempt },
    {
      label: 'Duration',
      class: 'number',
      cell: row => row.attempts.slice(-1).map(attempt => elapsed(attempt.response_time_ms))[0],
    },
    executions.some(canRedeliver) && {
      label: 'Actions',
      class: 'actions',
      cell: row => canRedeliver(row) && html`
        <${ActionButton} class="plain" run=${() => redeliverRow(row, onChange)}>Redeliver<//>`,
    },
  ], row => `${row.namespace}/${row.webhook_id}`);
}
