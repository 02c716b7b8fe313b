// The Failures page: failed executions of all jobs, and redelivery.
import { html } from './standalone.module.js';
import { get, query } from './api.js';
import { redeliverAll } from './bulk.js';
import { Executions } from './executions.js';
import { count, plural } from './format.js';
import { isAll } from './namespace.js';
import { ActionButton, FilterInput, Loaded, Page, Panel } from './parts.js';
import { statusLabel } from './status.js';
import { useData } from './use-data.js';

const FILTERS = ['status', 'job', 'label', 'from', 'to'];
const OUTCOMES = ['failed', 'timeout', 'missed', 'skipped', 'cancelled', 'unknown', 'completed'];
const PAGE_SIZE = 100;
const MAX_REASONS = 6;

/** @type {(executions: object[]) => [string, number][]} the most frequent reasons and their counts */
function topReasons(executions) {
  const counts = new Map();
  for (const execution of executions) {
    const reason = execution.attempts.at(-1)?.error_message || execution.reason || execution.outcome;
    counts.set(reason, (counts.get(reason) || 0) + 1);
  }
  return [...counts].sort((a, b) => b[1] - a[1]).slice(0, MAX_REASONS);
}

/** @type {(filter: Record<string, string>) => Promise<object>} */
async function load(filter) {
  const retryingFilter = { retrying: true, label: filter.label, q: filter.job };
  const [{ executions }, { matches }] = await Promise.all([
    get(`/executions${query({ ...filter, limit: PAGE_SIZE })}`),
    get(`/jobs${query({ ...retryingFilter, limit: 1, count: true })}`),
  ]);
  return { executions, retrying: matches, retryingFilter };
}

/** @param {import('./app.js').PageProps} props */
export function Failures({ route, can }) {
  const filter = Object.fromEntries(FILTERS.map(name => [name, route.search.get(name) || '']));
  const source = useData(() => load(filter), [filter], 15);
  const setFilter = changes => {
    location.hash = `#/failures${query({ ...filter, ...changes })}`;
  };
  const actions = can.trigger && !isAll() && source.data?.executions.length > 0 && html`
    <${ActionButton} class="first" run=${() => redeliverAll(filter).finally(source.reload)}>Redeliver all<//>`;
  const content = ({ executions, retrying, retryingFilter }) => html`
    ${retrying > 0 && html`
      <div class="notice warn">
        <a href="#/jobs${query(retryingFilter)}">${plural(retrying, 'retrying job')}.</a>
        ${' '}An execution is listed here only after its last attempt.
      </div>`}
    ${executions.length > 1 && html`
      <${Panel} title="Top reasons in the latest ${plural(executions.length, 'execution')}" flush>
        <table><tbody>${topReasons(executions).map(([reason, total]) => html`
          <tr><td>${reason}</td><td class="number tight">${count(total)}</td></tr>`)}</tbody></table>
      <//>`}
    <${Panel} title="Latest executions" flush>
      <${Executions} executions=${executions} empty="No executions match." can=${can} onChange=${source.reload} />
    <//>`;
  return html`
    <${Page} title="Failures" actions=${actions}>
      <form class="row" role="search" onSubmit=${event => event.preventDefault()}>
        <select aria-label="Outcome" value=${filter.status}
          onChange=${event => setFilter({ status: event.target.value })}>
          <option value="">Failed or timed out</option>
          ${OUTCOMES.map(outcome => html`<option value=${outcome}>${statusLabel(outcome)}</option>`)}
        </select>
        ${!isAll() && html`
          <${FilterInput} label="Job" placeholder="Exact job id" value=${filter.job}
            onChange=${job => setFilter({ job })} />`}
        <${FilterInput} label="Label" placeholder="Label key:value" value=${filter.label}
          onChange=${label => setFilter({ label })} />
      </form>
      <${Loaded} source=${source} render=${content} />
    <//>`;
}
