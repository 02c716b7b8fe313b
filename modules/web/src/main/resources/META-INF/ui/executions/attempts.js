// The details of one attempt.
import { html } from '../standalone.module.js';
import { CopyButton } from '../components/controls.js';
import { facts } from '../components/data.js';
import { Empty, loaded, Panel } from '../components/page.js';
import { dateTime, elapsed } from '../lib/format.js';
import { isWebUrl, query } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { loadExecution } from './execution-api.js';
import { RequestView, ResponseView } from './http-views.js';
import { InputView, ReportView } from './worker-views.js';

/** @import { LoadedExecution } from './execution-api.js' */

/** @type {(traced: {trace_id?: string, trace_url?: string}) => View} */
export const traceOf = ({ trace_id: id, trace_url: url }) => id && html`
  <code>${isWebUrl(url) ? html`<a href=${url} target="_blank" rel="noreferrer">${id}</a>` : id}</code>
  <${CopyButton} text=${id} label="the trace ID" />`;

/** @type {(worker?: string) => View} */
const workerLink = worker =>
  worker ? html`<a href="#/executions${query({ worker })}"><bdi>${worker}</bdi></a>` : 'Unnamed';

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
  // An attempt's own times are those of its last pass.
  const firstPass = execution.passes?.find(pass => pass.attempt === attempt?.attempt);
  const response = {
    ...attempt,
    ...results[index] && { response_excerpt: undefined },
    ...firstPass && { response_time_ms: Date.parse(attempt.ended_at) - Date.parse(firstPass.started_at) },
  };
  return html`
    ${attempt && html`
      <${Panel} title=${handler ? `Attempt ${attempt.attempt}` : `Response${suffix}`}>
        <div class="stack compact">
          <${ResponseView} response=${response} />
          ${facts([
            ['Failed step', attempt.failed_step && html`<bdi>${attempt.failed_step}</bdi>`],
            ['Unreached step', attempt.unreached_step && html`<bdi>${attempt.unreached_step}</bdi>`],
            ['Worker', handler && workerLink(attempt.worker)],
            ['Handler', handler],
            ['Started', dateTime((firstPass ?? attempt).started_at, undefined, true)],
            ['Lateness', !handler && elapsed(attempt.lateness_ms)],
            ['Time in queue', (handler || attempt.queued_ms) && elapsed(attempt.queued_ms ?? 0)],
            [handler ? 'Requested delay' : 'Retry-After', attempt.retry_after_ms && elapsed(attempt.retry_after_ms)],
            ['Node', !handler && attempt.node_id],
            ['Trace', traceOf(attempt)],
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
