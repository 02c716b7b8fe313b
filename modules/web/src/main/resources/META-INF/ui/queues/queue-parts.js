// The parts that the list of queues and a queue's page share.
import { html } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { toast } from '../components/dialogs.js';
import { asSentence } from '../components/page.js';
import { post } from '../lib/api.js';
import { count, dateTime, describeRate, plural } from '../lib/format.js';
import { query, queuePath } from '../lib/links.js';
import { linkOf, pathOf } from '../lib/namespace.js';

const MAX_MISSING_WORKERS = 2;

export const NO_VISIBLE_QUEUES = 'Your key can\'t see queues, because it covers only some of their jobs.';

/** @type {(queue: Api.Queue) => string} */
export const describeQueueLimits = ({ rate, concurrency, key_concurrency: perKey, ...queue }) => [
  queue.order === 'fair' && 'fair',
  queue.strict_priority && 'strict priority',
  rate && describeRate(rate, 'start'),
  concurrency && `${count(concurrency)} at a time`,
  perKey > (queue.order === 'fair' ? 0 : 1) && `${perKey} per concurrency key`,
  queue.key_rate && `${describeRate(queue.key_rate, 'start')} for each key`,
  queue.key_overrides && plural(Object.keys(queue.key_overrides).length, 'key override'),
].filter(Boolean).join(', ');

/** @type {(queue: Api.Queue, status: string, value?: number, isExact?: boolean) => View} links to the executions */
export const stateCount = (queue, status, value = 0, isExact = true) => value === 0 && isExact ? '0' : html`
  <a class=${status === 'retrying' && value > 0 ? 'failing' : ''}
    href=${linkOf(queue, `#/executions${query({ queue: queue.name, status })}`)}>${count(value)}${!isExact && '+'}</a>`;

/** @type {(queue: Api.Queue) => View} */
export const retryingCount = queue => stateCount(queue, 'retrying', queue.retrying, queue.retrying_complete);

/** @param {Api.Queue} queue */
export const missingWorkers = ({ obstacles = [] }) => obstacles.filter(({ code }) => code === 'no_worker');

/** @param {{queue: Api.Queue}} props explains why a queue starts nothing */
export const QueueHold = ({ queue }) => html`
  ${missingWorkers(queue).slice(0, MAX_MISSING_WORKERS).map(({ text }) => html`
    <div><span class="state bad wrap">${asSentence(text)}</span></div>`)}
  ${missingWorkers(queue).length > MAX_MISSING_WORKERS && html`
    <div><a href=${linkOf(queue, `#/workers${query({ queue: queue.name })}`)}>
      ${plural(missingWorkers(queue).length - MAX_MISSING_WORKERS, 'more handler')} without a worker
    </a></div>`}
  ${queue.paused && html`<div class="state warn wrap">Paused${queue.reason && `: ${queue.reason}`}</div>`}
  ${queue.held_until && html`
    <div class="state warn wrap">Throttled by a receiver or handler until ${dateTime(queue.held_until)}</div>`}`;

/** @param {{queue: Api.Queue, onChange: () => void, class?: string}} props */
export function QueuePauseButton({ queue, onChange, ...attributes }) {
  const [label, action, result] = queue.paused || queue.held_until
    ? ['Resume', 'resume', 'was resumed']
    : ['Pause', 'pause', 'is paused'];
  const toggle = async () => {
    await post(pathOf(queue, `${queuePath(queue.name)}/${action}`));
    toast(`${queue.name} ${result}.`);
    onChange();
  };
  return html`<${ActionButton} run=${toggle} ...${attributes}>${label}<//>`;
}
