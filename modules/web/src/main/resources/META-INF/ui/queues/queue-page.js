// A queue's page: its backlog and what holds it up, its statistics, workers, open leases and settings.
import { html, useState } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { facts, relativeTime, table } from '../components/data.js';
import { asSentence, Empty, loaded, Page, Panel } from '../components/page.js';
import { NoItems, usePages } from '../components/paging.js';
import { retryAll } from '../executions/bulk-repairs.js';
import { LeaseTable } from '../executions/leases.js';
import { RangeTabs } from '../charts/stats-charts.js';
import { StateTiles } from '../executions/state-counts.js';
import { HandlerCharts, HandlerTable } from '../handlers/handler-stats.js';
import { describeRule } from '../jobs/notifications.js';
import { get } from '../lib/api.js';
import { count, describeRate, duration, inLocalTime, plural, relative } from '../lib/format.js';
import { query, queuePath } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { KeyOverrides } from './key-overrides.js';
import { LargestKeys } from './queue-keys.js';
import { QueueHold, QueuePauseButton } from './queue-parts.js';
import { deleteQueue, emptyQueue } from './queue-repairs.js';

const MAX_HANDLERS = 10;
/** The obstacles that don't go away by themselves. */
const NEEDS_ATTENTION = ['unknown_queue', 'no_worker', 'paused', 'deliveries_paused', 'storage_hold'];

/** @param {PageProps} props */
export function QueuePage({ route: { rest: [name] }, can }) {
  /** @type {Source<Api.Queue>} */
  const source = useData(() => get(`${queuePath(name)}?explain=true`), [name], 3);
  const [range, setRange] = useState('1h');
  const leases = usePages('/leases', 'leases', { filter: { queue: name }, size: 20, refreshSeconds: 3 });
  const actions = html`
    <a class="button" href="#/jobs${query({ queue: name })}">Show jobs</a>
    <a class="button" href="#/errors${query({ queue: name })}">Show errors</a>
    ${can.trigger && html`<${ActionButton} run=${() => retryAll({ queue: name }, source.reload)}>Retry all now<//>`}
    ${can.write && source.data && html`
      <${QueuePauseButton} queue=${source.data} onChange=${source.reload} />
      <a class="button" href="#${queuePath(name)}?edit=1">Edit</a>
      <${ActionButton} class="danger" run=${() => emptyQueue(name, {}, source.reload)}>Empty queue<//>
      <${ActionButton} class="danger" run=${() => deleteQueue(name)}>Delete<//>`}`;
  return html`
    <${Page} title="Queue ${name}" parent=${['Queues', '#/queues']} actions=${actions}>
      ${loaded(source, queue => html`
        ${queue.obstacles?.length
          ? html`<${Obstacles} queue=${queue} can=${can} onChange=${source.reload} />`
          : html`<${QueueHold} queue=${queue} />`}
        <${StateTiles} filter=${{ queue: name }} since=${range} backlog=${{
          value: queue.waiting,
          note: queue.waiting_since ? `Oldest ${relative(queue.waiting_since, 'narrow')}` : 'Now',
        }} />
        <${LargestKeys} queue=${queue} can=${can} onChange=${source.reload} />
        <${HandlerCharts} filter=${{ range, queue: name }}
          actions=${html`<${RangeTabs} value=${range} onChange=${setRange} />`} />
        <${HandlerTable} filter=${{ range, queue: name }} limit=${MAX_HANDLERS} />
        <${Workers} queue=${queue} />
        <${Panel} title="Open leases" flush>
          ${loaded(leases.source, ({ items }) => items.length > 0
            ? html`<${LeaseTable} leases=${items} />`
            : html`
              <${NoItems} list=${leases.source.data}>
                No worker or callback receiver is working on a job of this queue.
              <//>`)}
          ${leases.pager}
        <//>
        <${Settings} queue=${queue} />
        <${KeyOverrides} queue=${queue} />`)}
    <//>`;
}

/** @param {{queue: Api.Queue, can: Rights, onChange: () => void}} props */
const Obstacles = ({ queue: { name, obstacles = [] }, can, onChange }) => html`
  <div class="stack compact">${obstacles.map(({ code, text, handler, waiting = 0 }) => html`
    <div key="${code}/${handler}" class="notice row ${NEEDS_ATTENTION.includes(code) ? 'warn' : ''}">
      <span class="grow">
        ${asSentence(inLocalTime(text))}.
        ${code === 'no_worker' && html`
          ${' '}Start a worker or, if the name is wrong, reassign${' '}
          <a href="#/jobs${query({ queue: name, handler })}">these jobs</a>.`}
      </span>
      ${handler && html`<a href="#/executions${query({ queue: name, handler, status: 'queued' })}">Show them</a>`}
      ${handler && code === 'no_worker' && can.write && html`
        <${ActionButton} run=${() => emptyQueue(name, { handler }, onChange)}>
          Cancel ${plural(waiting, 'execution')}
        <//>`}
    </div>`)}</div>`;

/** @param {{queue: Api.Queue}} props */
const Workers = ({ queue: { name: queue, workers = [] } }) => html`
  <${Panel} title="Workers" flush actions=${html`<a href="#/workers${query({ queue })}">Failures by worker</a>`}>
    ${workers.length === 0 ? html`
      <${Empty}>No worker is connected. Only jobs with a <code>handler</code> need one.<//>` : table(workers, [
      { label: 'Worker', class: 'lead', cell: each => html`<bdi class="main">${each.worker || 'Unnamed'}</bdi>` },
      {
        label: 'Handlers',
        class: 'text',
        cell: each => each.handlers.map(name => html`<span class="tag">${name}</span>`),
      },
      { label: 'Open leases', class: 'number', cell: each => count(each.leased) },
      { label: 'Last seen', cell: each => relativeTime(each.last_seen) },
    ])}
  <//>`;

/** @param {{queue: Api.Queue}} props */
const Settings = ({ queue }) => html`
  <${Panel} title="Settings">${facts([
    ['Concurrency', queue.concurrency ? count(queue.concurrency) : 'No limit'],
    ['Rate', queue.rate ? describeRate(queue.rate, 'start') : 'No limit'],
    ['Jobs per concurrency key', queue.key_concurrency ? count(queue.key_concurrency) : 'No limit'],
    ['Rate per concurrency key', queue.key_rate && describeRate(queue.key_rate, 'start')],
    ['Key during a backoff', queue.key_concurrency > 0
      && ((queue.key_backoff ?? (queue.key_concurrency === 1 ? 'hold' : 'release')) === 'hold'
        ? 'Held: the job keeps its share' : 'Released: the key\'s other jobs run')],
    ['Order', queue.order === 'fair' ? 'Fair: concurrency keys take turns' : 'Oldest first'],
    ['Priority', queue.strict_priority && 'Strict: a higher priority always starts first'],
    ['Successful jobs are kept for', queue.keep_completed && duration(queue.keep_completed)],
    ['Signing secret', queue.signing_secret],
    ['OAuth 2.0', queue.oauth2 && html`
      Client <code>${queue.oauth2.client_id}</code> at <code>${queue.oauth2.token_url}</code>`],
    ['On failure', queue.on_failure && describeRule(queue.on_failure)],
    ['On success', queue.on_success && describeRule(queue.on_success)],
  ])}<//>`;
