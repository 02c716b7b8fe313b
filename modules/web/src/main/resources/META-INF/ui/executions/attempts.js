// The timeline of an execution's attempts, and the details of one attempt.
import { html } from '../standalone.module.js';
import { briefError, facts } from '../components/data.js';
import { Empty, loaded, Panel } from '../components/page.js';
import { statusColor, statusLabel } from '../components/status.js';
import { dateTime, elapsed, timeOfDay } from '../lib/format.js';
import { useData } from '../lib/use-data.js';
import { loadExecution } from './execution-api.js';
import { resultOf } from './execution-table.js';
import { RequestView, ResponseView } from './http-views.js';
import { InputView, ReportView } from './worker-views.js';

/** @import { LoadedExecution } from './execution-api.js' */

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
            ${briefError(resultOf(attempt))}
            <small>
              Took ${elapsed(attempt.response_time_ms)}${attempt.worker && html` on <bdi>${attempt.worker}</bdi>`}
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

/** @param {{latest: LoadedExecution, index: number}} props shows the attempt at `index`, which is -1 without any */
export function AttemptDetails({ latest, index }) {
  const { job_id: id, scheduled_at: at, attempts } = latest.execution;
  const number = index < attempts.length - 1 ? attempts[index].attempt : undefined;
  const earlier = useData(async () => number ? loadExecution(id, at, number) : null, [id, at, number]);
  return number ? loaded(earlier, data => data && attemptPanels(data, index)) : attemptPanels(latest, index);
}

/** @type {(data: LoadedExecution, index: number) => View} */
function attemptPanels({ execution, input, results }, index) {
  const attempt = execution.attempts[index];
  const suffix = attempt && execution.attempts.length > 1 ? ` of attempt ${attempt.attempt}` : '';
  const handler = attempt?.handler;
  return html`
    ${attempt && html`
      <${Panel} title=${handler ? `Attempt ${attempt.attempt}` : `Response${suffix}`}>
        <div class="stack compact">
          <${ResponseView} response=${results[index] ? { ...attempt, response_excerpt: undefined } : attempt} />
          ${facts([
            ['Worker', handler && (attempt.worker ? html`<bdi>${attempt.worker}</bdi>` : 'Unnamed')],
            ['Handler', handler],
            ['Started', dateTime(attempt.started_at, undefined, true)],
            ['Lateness', !handler && elapsed(attempt.lateness_ms)],
            ['Time in queue', (handler || attempt.queued_ms) && elapsed(attempt.queued_ms ?? 0)],
            [handler ? 'Requested delay' : 'Retry-After', attempt.retry_after_ms && elapsed(attempt.retry_after_ms)],
            ['Node', !handler && attempt.node_id],
          ])}
          <${ReportView} attempt=${attempt} result=${results[index]} />
        </div>
      <//>`}
    ${execution.input && html`<${Panel} title="Input${suffix}"><${InputView} input=${input} /><//>`}
    ${execution.request && html`<${Panel} title="Request${suffix}"><${RequestView} request=${execution.request} /><//>`}
    ${!attempt && !execution.input && !execution.request && html`
      <div class="panel">
        <${Empty}>${execution.outcome ? 'No attempt was made.' : 'No attempt has finished yet.'}<//>
      </div>`}`;
}
