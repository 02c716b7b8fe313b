// The timeline of an execution's attempts, and the details of one attempt.
import { html } from '../standalone.module.js';
import { facts } from '../components/data.js';
import { Empty, loaded, Panel } from '../components/page.js';
import { statusColor, statusLabel } from '../components/status.js';
import { get } from '../lib/api.js';
import { dateTime, elapsed, timeOfDay } from '../lib/format.js';
import { executionPath, query } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { resultOf } from './execution-table.js';
import { RequestView, ResponseView } from './http-views.js';
import { LeasePanel } from './leases.js';

/** @type {(attempt: Api.Attempt) => string} */
const colorOf = attempt => attempt.error_type ? 'bad' : 'good';

/** @type {(color: string, title: View, at?: string) => View} */
const step = (color, title, at) => html`
  <li class=${color}><div><b>${title}</b>${at && html`<small>${timeOfDay(at)}</small>`}</div></li>`;

/**
 * @param {object} props
 * @param {Api.ExecutionDetails} props.execution
 * @param {Api.Lease} [props.lease]
 * @param {number} props.selected the index of an attempt
 * @param {(index: number) => void} props.onSelect
 */
export function AttemptTimeline({ execution, lease, selected, onSelect }) {
  const { attempts, state, outcome, origin, attempts_limit: limit } = execution;
  const next = `Attempt ${lease?.attempt ?? (attempts.at(-1)?.attempt ?? 0) + 1}${limit ? ` of ${limit}` : ''}`;
  /** @param {number} i */
  const backoff = i => Date.parse(attempts[i].started_at) - Date.parse(attempts[i - 1].ended_at);
  return html`
    <ol class="timeline">
      ${step('calm', origin === 'triggered' ? 'Triggered' : 'Scheduled', execution.scheduled_at)}
      ${attempts.map((attempt, i) => html`
        <li class=${colorOf(attempt)}>
          <button aria-pressed=${String(i === selected)} aria-label="Attempt ${attempt.attempt}: ${resultOf(attempt)}"
            onClick=${() => onSelect(i)}>
            <b>Attempt ${attempt.attempt}</b><small>${timeOfDay(attempt.started_at)}</small>
            <bdi>${resultOf(attempt)}</bdi>
            <small>
              Took ${elapsed(attempt.response_time_ms)}
              ${i > 0 && `, after a wait of ${elapsed(Math.max(0, backoff(i)))}`}
            </small>
          </button>
        </li>`)}
      ${outcome
        ? step(statusColor(outcome), statusLabel(outcome), execution.recorded_at)
        : step(`${statusColor(state)} open`,
          `${next}: ${state === 'retrying' ? 'scheduled' : statusLabel(state).toLowerCase()}`,
          lease?.leased_at ?? execution.next_attempt_at)}
    </ol>`;
}

/** @param {{execution: Api.ExecutionDetails, attempt?: Api.Attempt, lease?: Api.Lease}} props */
export function AttemptDetails({ execution, attempt, lease }) {
  const suffix = attempt && execution.attempts.length > 1 ? ` of attempt ${attempt.attempt}` : '';
  const isLatest = attempt === execution.attempts.at(-1);
  const path = `${executionPath(execution.job_id, execution.scheduled_at)}${query({ attempt: attempt?.attempt })}`;
  const earlier = useData(async () => isLatest ? null : (await get(path)).request, [path, isLatest]);
  return html`
    <div class="stack">
      ${lease && html`<${LeasePanel} lease=${lease} />`}
      ${attempt && html`
        <${Panel} title="Response${suffix}">
          <div class="stack compact">
            <${ResponseView} response=${attempt} />
            ${facts([
              ['Started', dateTime(attempt.started_at, undefined, true)],
              ['Lateness', elapsed(attempt.lateness_ms)],
              ['Time in queue', attempt.queued_ms && elapsed(attempt.queued_ms)],
              ['Retry-After', attempt.retry_after_ms && elapsed(attempt.retry_after_ms)],
              ['Node', attempt.node_id],
            ])}
          </div>
        <//>`}
      ${execution.request && html`
        <${Panel} title="Request${suffix}">
          ${isLatest
            ? html`<${RequestView} request=${execution.request} />`
            : loaded(earlier, sent => sent && html`<${RequestView} request=${sent} />`)}
        <//>`}
      ${!attempt && !lease && !execution.request && html`
        <div class="panel">
          <${Empty}>${execution.outcome ? 'No call was made.' : 'No attempt has finished yet.'}<//>
        </div>`}
    </div>`;
}
