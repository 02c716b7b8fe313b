// A queue's page: its backlog, workers, open leases and settings.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { facts, relativeTime, table, Tile } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { Empty, loaded, Page, Panel } from '../components/page.js';
import { usePages } from '../components/paging.js';
import { LeaseTable } from '../executions/leases.js';
import { describeRule } from '../jobs/notifications.js';
import { get, request } from '../lib/api.js';
import { count, describeRate, duration, relative } from '../lib/format.js';
import { query, queuePath } from '../lib/links.js';
import { useData } from '../lib/use-data.js';
import { QueueHold, QueuePauseButton } from './queue-parts.js';

/** @param {PageProps} props */
export function QueuePage({ route: { rest: [name] }, can }) {
  /** @type {Source<Api.Queue>} */
  const source = useData(() => get(queuePath(name)), [name], 3);
  const leases = usePages('/leases', 'leases', { filter: { queue: name }, size: 20, refreshSeconds: 3 });
  const remove = () => confirmAction({
    title: `Delete the queue ${name}?`,
    text: 'This removes its limits and other settings. Its jobs are kept, and run without limits.',
    action: 'Delete',
    run: async () => {
      await request('DELETE', queuePath(name));
      toast(`${name} was deleted.`);
      location.hash = '#/queues';
    },
  });
  const actions = html`
    <a class="button" href="#/jobs${query({ queue: name })}">Show jobs</a>
    ${can.write && source.data && html`
      <${QueuePauseButton} queue=${source.data} onChange=${source.reload} />
      <a class="button" href="#${queuePath(name)}?edit=1">Edit</a>
      <${ActionButton} class="danger" run=${remove}>Delete<//>`}`;
  /** @param {string} status */
  const executions = status => `#/executions${query({ queue: name, status })}`;
  return html`
    <${Page} title="Queue ${name}" parent=${['Queues', '#/queues']} actions=${actions}>
      ${loaded(source, queue => html`
        <${QueueHold} queue=${queue} />
        <div class="tiles">
          <${Tile} value=${queue.waiting} href=${executions('waiting')}
            label=${queue.waiting_since ? `Waiting, oldest ${relative(queue.waiting_since)}` : 'Waiting'} />
          <${Tile} value=${queue.in_flight ?? '–'} label="In flight" href=${executions('running')} />
          <${Tile} value=${queue.leased ?? 0} label="Open leases" />
          <${Tile} value=${queue.workers?.length ?? 0} label="Connected workers" />
        </div>
        <${Workers} queue=${queue} />
        <${Panel} title="Open leases" flush>
          ${loaded(leases.source, ({ items }) => items.length > 0
            ? html`<${LeaseTable} leases=${items} />`
            : html`<${Empty}>No worker or callback receiver is working on a job of this queue.<//>`)}
          ${leases.pager}
        <//>
        <${Settings} queue=${queue} />`)}
    <//>`;
}

/** @param {{queue: Api.Queue}} props */
const Workers = ({ queue: { workers = [] } }) => html`
  <${Panel} title="Workers" flush>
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
    ['Concurrent calls', queue.concurrency ? count(queue.concurrency) : 'No limit'],
    ['Rate', queue.rate ? describeRate(queue.rate, 'call') : 'No limit'],
    ['Jobs per concurrency key', queue.key_concurrency ? count(queue.key_concurrency) : 'No limit'],
    ['Rate per concurrency key', queue.key_rate && describeRate(queue.key_rate, 'call')],
    ['Order', queue.order === 'fair' ? 'Fair: concurrency keys take turns' : 'Oldest first'],
    ['Priority', queue.strict_priority && 'Strict: a higher priority always starts first'],
    ['Successful jobs are kept for', queue.keep_completed && duration(queue.keep_completed)],
    ['Signing secret', queue.signing_secret],
    ['OAuth 2.0', queue.oauth2 && html`
      Client <code>${queue.oauth2.client_id}</code> at <code>${queue.oauth2.token_url}</code>`],
    ['On failure', queue.on_failure && describeRule(queue.on_failure)],
    ['On success', queue.on_success && describeRule(queue.on_success)],
  ])}<//>`;
