// The search bar of the Executions and Errors pages.
import { html, useState } from '../standalone.module.js';
import { toast } from '../components/dialogs.js';
import { FilterBar, TIME_FILTERS, TimeFilter } from '../components/filters.js';
import { OUTCOMES } from '../components/status.js';
import { get, getIfAllowed } from '../lib/api.js';
import { jobPath, parseExecutionId } from '../lib/links.js';
import { isAll } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { SearchBox } from './search-box.js';

/** @import { SearchField } from './search-text.js' */

const ERROR_TYPES = [
  'http_error', 'timeout', 'connection_error', 'dns_error', 'tls_error', 'blocked', 'lease_expired', 'work_failed',
];
const STATUSES = [...OUTCOMES, 'open', 'running', 'queued', 'sleeping', 'retrying'];
/** @type {SearchField[]} */
const FIELDS = [
  { name: 'handler', hint: 'The name of a handler' },
  { name: 'queue', hint: 'The name of a queue' },
  { name: 'contains', hint: 'Text in the ID, name, URL, handler or payload', takesText: true },
  { name: 'payload', hint: 'Text in the payload', takesText: true },
  { name: 'error', hint: 'Text in the error', takesText: true },
  { name: 'job', hint: 'An exact job ID', takesText: true },
  { name: 'worker', hint: 'The name of a worker' },
  { name: 'concurrency_key', hint: 'Such as a tenant' },
  { name: 'unique_key', hint: 'An exact unique key' },
  { name: 'label', hint: 'A label, as key:value' },
  { name: 'status', hint: 'Such as cancelled or missed', values: STATUSES },
  { name: 'error_type', hint: 'Such as timeout', values: ERROR_TYPES },
  { name: 'error_group', hint: 'A group of the Errors page' },
  { name: 'parent', hint: 'The execution ID of a parent' },
];
export const EXECUTION_FILTERS = [...FIELDS.map(field => field.name), ...TIME_FILTERS];

/** @returns {Promise<Record<string, (string|undefined)[]>>} the names that are in use, by qualifier */
async function loadNames() {
  /** @type {[{queues: Api.Queue[]}|null, Api.HandlerStatistics|null]} */
  const [page, stats] =
    await Promise.all([getIfAllowed('/queues?limit=200'), getIfAllowed('/executions/stats/handlers?range=24h')]);
  const [queues, handlers] = [page?.queues ?? [], stats?.handlers ?? []];
  const workers = queues.flatMap(queue => queue.workers ?? []);
  return {
    queue: [...queues.map(each => each.name), ...handlers.map(each => each.queue)],
    handler: [...handlers.map(each => each.handler), ...workers.flatMap(each => each.handlers)],
    worker: workers.map(each => each.worker),
  };
}

/** @type {(row: Api.SettledExecution) => Record<string, string|undefined>} */
const namesIn = ({ job_id: job, queue, handler, concurrency_key, unique_key, attempts }) =>
  ({ job, queue, handler, concurrency_key, unique_key, worker: attempts.at(-1)?.worker });

/** @type {(text: string, fields: SearchField[]) => Promise<string>} the qualifier for text that has none */
const qualifierOf = async (text, fields) => fields.find(field => field.values?.includes(text))?.name
  ?? (isAll() ? '' : get(jobPath(text)).then(() => 'job', () => ''));

/**
 * @param {import('../components/filters.js').FilterProps
 *   & {rows?: Api.SettledExecution[], textField: string, ofAttempts?: boolean}} props
 *   `textField` takes the text that is no known name or ID
 */
export function ExecutionSearch({ filter, onChange, rows = [], textField, ofAttempts }) {
  const [isUsed, setUsed] = useState(false);
  const names = useData(async () => isUsed ? loadNames() : undefined, [isUsed]).data;
  const listed = rows.map(namesIn);
  const available = FIELDS.filter(({ name }) => !isAll() || filter[name] || !['job', 'queue'].includes(name))
    .filter(({ name }) => !ofAttempts || name !== 'status');
  const fields = available.map(field => ({
    values: [...names?.[field.name] ?? [], ...listed.map(row => row[field.name])].filter(each => each !== undefined),
    ...field,
  }));
  /** @param {Filter} terms */
  const search = async ({ '': text, ...changes }) => {
    const execution = text && parseExecutionId(text);
    if (execution) {
      location.assign(execution.href);
      return;
    }
    const name = text && (await qualifierOf(text, fields) || textField);
    if (changes[name]) {
      toast(`"${text}" was left out, because the search already has ${name}:.`);
    }
    onChange({ ...name && { [name]: text }, ...changes });
  };
  return html`
    <${FilterBar} filter=${filter} onChange=${onChange}>
      <${SearchBox} label="Search executions" fields=${fields} filter=${filter} onChange=${search}
        onFocus=${() => setUsed(true)} />
      <${TimeFilter} filter=${filter} onChange=${onChange} />
    <//>`;
}
