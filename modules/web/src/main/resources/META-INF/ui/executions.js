// A table of executions and their attempts.
import { html, useState } from './standalone.module.js';
import { jobLink, jobPath, post } from './api.js';
import { toast } from './dialogs.js';
import { dateTime, elapsed, plural, relative } from './format.js';
import { linkOf, pathOf } from './namespace.js';
import { ActionButton, Empty, NamespaceCell, NamespaceHeader } from './parts.js';
import { Status } from './status.js';

/**
 * @typedef {object} TableProps
 * @property {object} [job] set for the history of one job; otherwise each row names its job
 * @property {string} [zone] defaults to the browser's
 * @property {import('./app.js').Permissions} [can] enables redelivery
 * @property {() => void} [onChange] called after a redelivery
 * @property {(execution: object) => void} [onExplain]
 */

/** @param {TableProps & {executions: object[], empty?: string}} props */
export function Executions({ executions, empty = 'This job hasn\'t run yet.', ...table }) {
  if (executions.length === 0) {
    return html`<${Empty}>${empty}<//>`;
  }
  return html`
    <div class="scroll"><table>
      <thead><tr>
        ${!table.job && html`<${NamespaceHeader} /><th>Job</th>`}
        <th>Scheduled time${table.zone && ` (${table.zone})`}</th><th>Outcome</th><th>Message</th><td></td>
      </tr></thead>
      <tbody>${executions.map(execution => html`
        <${Row} key=${`${execution.namespace}/${execution.webhook_id}`} execution=${execution} ...${table} />`)}</tbody>
    </table></div>`;
}

/** @type {(attempt: object) => string} */
const resultOf = attempt => attempt.error_message || (attempt.http_status ? `HTTP ${attempt.http_status}` : 'No call');

/** @param {TableProps & {execution: object}} props */
function Row({ execution, job, zone, can, onChange, onExplain }) {
  const [expanded, setExpanded] = useState(false);
  const { scheduled_at: scheduledAt, attempts, outcome } = execution;
  const id = job?.id ?? execution.job_id;
  const last = attempts.at(-1);
  const summary = last?.error_message
    || (last?.http_status ? `${resultOf(last)} in ${elapsed(last.response_time_ms)}` : execution.reason);
  const redeliver = async () => {
    await post(pathOf(execution, `${jobPath(id)}/executions/${encodeURIComponent(scheduledAt)}/redeliver`));
    toast('The execution was queued for redelivery.');
    onChange();
  };
  return html`
    <tr>
      ${!job && html`
        <${NamespaceCell} of=${execution} />
        <td><a class="main" href=${linkOf(execution, jobLink(id))}>${id}</a></td>`}
      <td class="time">
        <span title=${scheduledAt}>${dateTime(scheduledAt, zone, true)}</span>
        <div class="sub">${relative(scheduledAt)}</div>
      </td>
      <td class="tight"><${Status} of=${outcome || (job?.retrying && last ? 'retrying' : 'in_progress')} /></td>
      <td>${summary}${expanded && html`<${Attempts} execution=${execution} zone=${zone} />`}</td>
      <td class="tight">
        ${last && html`
          <button class="plain" aria-expanded=${String(expanded)} onClick=${() => setExpanded(!expanded)}>
            ${plural(attempts.length, 'attempt')}
          </button>`}
        ${onExplain && html`
          <button class="plain" aria-label="Explain this execution" onClick=${() => onExplain(execution)}>
            Explain
          </button>`}
        ${can?.trigger && outcome && html`<${ActionButton} class="plain" run=${redeliver}>Redeliver<//>`}
      </td>
    </tr>`;
}

/** @param {{execution: object, zone?: string}} props */
const Attempts = ({ execution, zone }) => html`
  <ul class="plain">
    <li class="muted">webhook-id: <code>${execution.webhook_id}</code></li>
    ${execution.attempts.map(attempt => html`
      <li>
        <span class="muted">
          ${dateTime(attempt.started_at, zone, true)}, node ${attempt.node_id}, ${elapsed(attempt.response_time_ms)}:
        </span>
        ${' '}${resultOf(attempt)}
        ${attempt.response_excerpt && html`<pre>${attempt.response_excerpt}</pre>`}
      </li>`)}
  </ul>`;
