// The Queues page: limits and backlogs.
import { html } from './standalone.module.js';
import { get, post, query, request } from './api.js';
import { confirm, toast } from './dialogs.js';
import { count, dateTime, period, plural, relative } from './format.js';
import { linkOf, pathOf } from './namespace.js';
import { ActionButton, Empty, Loaded, NamespaceCell, NamespaceHeader, Page, Panel } from './parts.js';
import { useData } from './use-data.js';

const queuePath = queue => pathOf(queue, `/queues/${encodeURIComponent(queue.name)}`);

/** @param {import('./app.js').PageProps} props */
export function Queues({ route, can }) {
  const source = useData(() => get('/queues?limit=1000'), [], 5);
  const only = route.search.get('name');
  const content = data => {
    const queues = data.queues.filter(queue => !only || queue.name === only);
    return html`
      <${Panel} title=${plural(queues.length, 'queue')} flush>
        ${queues.length === 0
          ? html`<${Empty}>No queues. To create one, set a job's <code>queue</code> field.<//>`
          : html`
            <div class="scroll"><table>
              <thead><tr>
                <${NamespaceHeader} /><th>Queue</th><th>Limits</th>
                <th class="number">Waiting</th><th class="number">In flight</th><td></td>
              </tr></thead>
              <tbody>${queues.map(queue => html`
                <${Row} key=${queuePath(queue)} queue=${queue} can=${can} onChange=${source.reload} />`)}</tbody>
            </table></div>`}
      <//>`;
  };
  return html`
    <${Page} title="Queues" actions=${only && html`<a class="button" href="#/queues">Show all</a>`}>
      <${Loaded} source=${source} render=${content} />
    <//>`;
}

/** @param {{queue: object, can: import('./app.js').Permissions, onChange: () => void}} props */
function Row({ queue, can, onChange }) {
  const [label, action, result] = queue.paused || queue.held_until
    ? ['Resume', 'resume', 'was resumed']
    : ['Pause', 'pause', 'is paused'];
  const toggle = async () => {
    await post(`${queuePath(queue)}/${action}`);
    toast(`${queue.name} ${result}.`);
    onChange();
  };
  return html`
    <tr>
      <${NamespaceCell} of=${queue} />
      <td>
        <a class="main" href=${linkOf(queue, `#/jobs${query({ queue: queue.name })}`)}>${queue.name}</a>
        ${queue.paused && html`<div class="state warn wrap">Paused${queue.reason && `: ${queue.reason}`}</div>`}
        ${queue.held_until && html`
          <div class="state warn wrap">Throttled by the receiver until ${dateTime(queue.held_until)}</div>`}
      </td>
      <td>${describeLimits(queue) || html`<span class="muted">None</span>`}</td>
      <td class="number">
        ${count(queue.waiting)}
        ${queue.waiting_since && html`<div class="sub">oldest: ${relative(queue.waiting_since)}</div>`}
      </td>
      <td class="number">${queue.in_flight === undefined ? '–' : count(queue.in_flight)}</td>
      <td class="tight">${can.write && html`
        <${ActionButton} class="plain" run=${() => editConcurrency(queue).then(onChange)}>Limit<//>
        <${ActionButton} class="plain" run=${toggle}>${label}<//>`}</td>
    </tr>`;
}

/**
 * PUT replaces the whole queue and has no If-Match, so the other settings are read again just before saving.
 * @param {object} queue
 */
function editConcurrency(queue) {
  let expected = queue.concurrency;
  return confirm({
    title: `Concurrency limit of ${queue.name}`,
    input: { label: 'Maximum concurrent calls', type: 'number', min: 1, placeholder: 'No limit', value: expected },
    action: 'Save',
    run: async text => {
      const concurrency = text ? Number(text) : undefined;
      const { paused, ...latest } = await get(queuePath(queue));
      if (latest.concurrency !== expected) {
        expected = latest.concurrency;
        const change = expected ? `changed the limit to ${expected}` : 'removed the limit';
        throw new Error(`Someone else ${change} while you were editing it. Save again to overwrite their change.`);
      }
      if (concurrency !== expected) {
        await request('PUT', queuePath(queue), { ...latest, concurrency });
      }
      toast(`The limit of ${queue.name} was saved.`);
    },
  });
}

/** @type {(queue: object) => string} */
const describeLimits = ({ rate, concurrency, key_concurrency: perKey }) => [
  rate && `${plural(rate.starts, 'call')} per ${period(rate.per)}`,
  concurrency && plural(concurrency, 'concurrent call'),
  perKey > 1 && `${perKey} per concurrency key`,
].filter(Boolean).join(', ');
