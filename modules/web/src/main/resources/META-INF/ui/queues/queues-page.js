// The Queues page: limits, backlogs and workers.
import { html } from '../standalone.module.js';
import { muted, namespaceColumn, table } from '../components/data.js';
import { Empty, loaded, Page } from '../components/page.js';
import { usePages } from '../components/paging.js';
import { count, relative } from '../lib/format.js';
import { query, queuePath } from '../lib/links.js';
import { isAll, linkOf } from '../lib/namespace.js';
import {
  describeQueueLimits, NO_VISIBLE_QUEUES, QueueHold, QueuePauseButton, retryingCount, stateCount,
} from './queue-parts.js';

const NO_QUEUES = 'No queues. A queue limits the rate and concurrency of its jobs, and holds jobs for workers.';

/** @param {PageProps} props */
export function QueuesPage({ can }) {
  const { source, pager } =
    usePages('/queues', 'queues', { filter: { explain: 'true' }, size: 100, refreshSeconds: 5 });
  const actions = can.write && !isAll() && html`<a class="button first" href="#/queues?new=1">New queue</a>`;
  return html`
    <${Page} title="Queues" actions=${actions}>
      <section class="panel" aria-label="Queues">
        ${loaded(source, ({ items }) => items.length > 0 ? queueTable(items, can, source.reload) : html`
          <${Empty}>${can.all ? NO_QUEUES : NO_VISIBLE_QUEUES}<//>`)}
        ${pager}
      </section>
    <//>`;
}

/** @type {(queues: Api.Queue[], can: Rights, onChange: () => void) => View} */
const queueTable = (queues, can, onChange) => table(queues, [
  {
    label: 'Queue',
    class: 'lead',
    cell: queue => html`
      <a class="main" href=${linkOf(queue, `#${queuePath(queue.name)}`)}>${queue.name}</a>
      <${QueueHold} queue=${queue} />`,
  },
  namespaceColumn(),
  { label: 'Limits', class: 'text', cell: queue => describeQueueLimits(queue) || muted('None') },
  {
    label: 'Waiting',
    class: 'number',
    cell: queue => html`
      ${stateCount(queue, 'queued', queue.waiting)}
      ${queue.waiting_since && html`<div class="sub">oldest: ${relative(queue.waiting_since)}</div>`}`,
  },
  { label: 'Retrying', class: 'number', cell: retryingCount },
  { label: 'Sleeping', class: 'number', cell: queue => stateCount(queue, 'sleeping', queue.sleeping) },
  { label: 'In flight', class: 'number', cell: queue => queue.in_flight === undefined ? '–' : count(queue.in_flight) },
  { label: 'Open leases', class: 'number', cell: queue => stateCount(queue, 'running', queue.leased) },
  {
    label: 'Workers',
    class: 'number',
    cell: queue => !queue.workers ? '0' : html`
      <a href=${linkOf(queue, `#/workers${query({ queue: queue.name })}`)}>${count(queue.workers.length)}</a>`,
  },
  can.write && {
    label: 'Actions',
    class: 'actions',
    cell: queue => html`
      <a class="plain" href=${linkOf(queue, `#${queuePath(queue.name)}?edit=1`)}>Edit</a>
      <${QueuePauseButton} class="plain" queue=${queue} onChange=${onChange} />`,
  },
], queue => `${queue.namespace}/${queue.name}`);
