// A table of executions, with one line for each.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { briefError, muted, namespaceColumn, relativeTime, table } from '../components/data.js';
import { titleOf } from '../components/job-summary.js';
import { Empty } from '../components/page.js';
import { FAILURES, stateOf, Status } from '../components/status.js';
import { dateTime, elapsed, exactName, humanize, percent, readableLimits, relative } from '../lib/format.js';
import { executionLink, query } from '../lib/links.js';
import { linkOf } from '../lib/namespace.js';
import { confirmRedelivery } from './redelivery.js';
import { confirmWake, useParent } from './steps.js';
import { causeOf, useCauses } from './wait-causes.js';

/**
 * @import { Column } from '../components/data.js'
 * @import { Causes } from './wait-causes.js'
 * @typedef {Api.SettledExecution & {lease?: Api.Lease}} ExecutionRow
 */

/** @type {Record<string, string>} by the value of `waiting_for` */
const WAITING_REASONS = {
  queue: 'Waiting for its turn in the queue',
  worker: 'Waiting for a worker',
  earlier_execution: 'Waiting for an earlier execution to finish',
  unique_key: 'Waiting for the outcome of the job that held its unique key',
  job_paused: 'The job is paused',
  deliveries_paused: 'Deliveries are paused',
  capacity: 'Waiting for delivery capacity',
  children: 'Waiting for its children',
  event: 'Waiting for an event',
};

/** @type {(attempt: {http_status?: number, error_type?: string, error_message?: string}) => string} */
export const resultOf = ({ http_status: status, error_type: type, error_message: message }) =>
  readableLimits(message) || (status ? `HTTP ${status}` : humanize(type ?? 'completed'));

/** @type {(execution: ExecutionRow, causes?: Causes) => string|undefined} what an open execution is waiting for */
export function describeWait(execution, causes) {
  const { waiting_for: reason, next_attempt_at: nextAttempt, resumes_at: resumesAt } = execution;
  if (reason === 'sleep') {
    return resumesAt && `Wakes ${relative(resumesAt)}, ${dateTime(resumesAt)}`;
  }
  if (reason) {
    return causeOf(execution, causes) ?? WAITING_REASONS[reason] ?? `Waiting for ${reason.replaceAll('_', ' ')}`;
  }
  return nextAttempt && `Next attempt ${Date.parse(nextAttempt) > Date.now() ? relative(nextAttempt) : 'is due'}`;
}

/** @type {(lease: Api.Lease) => string} the signs of life that tell a long job from a hung one */
const describeLease = ({ leased_at: start, worker, heartbeat_at: heartbeat, progress }) => [
  `Started ${relative(start, 'narrow')}${worker ? ` on ${worker}` : ''}`,
  progress !== undefined && percent(progress),
  heartbeat && `heartbeat ${relative(heartbeat, 'narrow')}`,
].filter(Boolean).join(' · ');

/** @type {(execution: ExecutionRow, causes?: Causes) => View} */
function details(execution, causes) {
  const last = execution.sleeping ? undefined : execution.attempts.at(-1);
  const result = last?.error_type || last?.http_status ? resultOf(last) : '';
  const wait = execution.lease ? describeLease(execution.lease) : describeWait(execution, causes);
  const reason = readableLimits(execution.reason);
  const text = [wait, result, reason].filter(Boolean).join(' · ');
  return text ? html`<div class="one-line ${last?.error_type ? '' : 'muted'}">${briefError(text)}</div>` : null;
}

/** @type {(row: ExecutionRow) => string} */
export const rowKey = row => `${row.namespace}/${row.execution_id}`;

/** @type {(row: ExecutionRow) => string} */
const hrefOf = row => linkOf(row, executionLink(row.job_id, row.scheduled_at));

/** @param {{row: ExecutionRow}} props */
function ParentLink({ row }) {
  const parent = useParent(row);
  return parent && html`
    <span class="muted"> of </span>
    <a href=${linkOf(row, executionLink(parent.job_id, parent.scheduled_at))}>${parent.job_id}</a>`;
}

/** @type {(row: ExecutionRow) => View} */
function jobOf(row) {
  const { job_id: id, job_name: name, handler, child_key: key, payload_preview: payload } = row;
  const title = titleOf({ id, name, handler });
  return html`
    <div class="one-line">
      <a class="main" href=${hrefOf(row)} title=${id}><bdi>${title}</bdi></a>
      ${[handler !== title && handler, key].map(text => text && html` <bdi class="muted">${text}</bdi>`)}
      ${key !== undefined && FAILURES.includes(row.outcome ?? '') && html`<${ParentLink} row=${row} />`}
      ${payload && html`<code title=${payload}>${payload}</code>`}
    </div>`;
}

/** @type {(rows: ExecutionRow[], label: string, name: 'queue'|'concurrency_key') => Column<ExecutionRow>|false} */
const filterColumn = (rows, label, name) => rows.some(row => row[name]) && {
  label,
  class: 'tight minor',
  cell: row => row[name] && html`
    <a class="tag" title=${row[name]}
      href=${linkOf(row, `#/executions${query({ [name]: row[name] })}`)}>${exactName(row[name])}</a>`,
};

/**
 * @param {object} props
 * @param {ExecutionRow[]} props.executions
 * @param {View} props.empty
 * @param {boolean} [props.showsJob]
 * @param {string} [props.zone] defaults to the browser's
 * @param {Rights} [props.can] enables redelivering and waking
 * @param {() => void} [props.onChange] called after either
 */
export function ExecutionTable({ executions, empty, showsJob = true, zone, can, onChange }) {
  const causes = useCauses(executions);
  if (executions.length === 0) {
    return html`<${Empty}>${empty}<//>`;
  }
  /** @param {ExecutionRow} row */
  const actionOf = row => row.waiting_for === 'sleep'
    ? html`<${ActionButton} class="plain" run=${() => confirmWake(row, onChange)}>End sleep<//>`
    : row.outcome && row.outcome !== 'completed' && html`
      <${ActionButton} class="plain" run=${() => confirmRedelivery(row, can, onChange, true)}>Redeliver<//>`;
  return html`<div class="dense">${table(executions, [
    showsJob ? { label: 'Job', class: 'lead job', cell: jobOf } : {
      label: `Scheduled time${zone ? ` (${zone})` : ''}`,
      class: 'lead tight',
      cell: row => html`
        <a class="main" href=${hrefOf(row)}>${dateTime(row.scheduled_at, zone, true)}</a>
        ${row.origin !== 'scheduled' && muted(` ${row.origin}`)}`,
    },
    showsJob && namespaceColumn(),
    { label: 'State', class: 'tight', cell: row => html`<${Status} of=${stateOf(row)} />` },
    { label: 'Details', class: 'text', cell: row => details(row, causes) },
    showsJob && filterColumn(executions, 'Queue', 'queue'),
    showsJob && filterColumn(executions, 'Key', 'concurrency_key'),
    !showsJob && executions.some(row => row.attempts.at(-1)?.worker)
      && { label: 'Worker', class: 'tight', cell: row => row.attempts.at(-1)?.worker },
    executions.some(row => row.attempts.length > 0) && {
      label: 'Duration',
      class: 'number tight',
      cell: row => row.attempts.slice(-1).map(({ attempt, response_time_ms: millis }) => html`
        ${attempt > 1 && html`<span class="tag" title="Attempt ${attempt}">#${attempt}</span>`}
        ${elapsed(totalMillis(row) ?? millis)}`)[0],
    },
    {
      label: 'When',
      class: 'number tight muted',
      cell: row => row.outcome
        ? relativeTime(row.recorded_at ?? row.scheduled_at, 'narrow')
        : html`${!row.sleeping && 'due '}${relativeTime(row.scheduled_at, 'narrow')}`,
    },
    can?.trigger && executions.some(actionOf) && { label: 'Actions', class: 'actions', cell: actionOf },
  ], rowKey)}</div>`;
}

/** @type {(row: ExecutionRow) => number|undefined} with retries and waits; unknown if it was redelivered */
function totalMillis({ first_started_at: firstPass, attempts, origin }) {
  if (origin === 'redelivered') {
    return undefined;
  }
  const [start] = [firstPass, attempts[0]?.started_at].filter(Boolean).sort();
  const end = attempts.at(-1)?.ended_at;
  return start && end && end >= start ? Date.parse(end) - Date.parse(start) : undefined;
}
