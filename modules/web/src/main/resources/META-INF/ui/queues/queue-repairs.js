// Empties and deletes a queue.
import { html } from '../standalone.module.js';
import { Affected } from '../components/affected.js';
import { amount, report, send, warningsOf } from '../components/bulk-requests.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { get, request } from '../lib/api.js';
import { count, exactName, plural } from '../lib/format.js';
import { queuePath } from '../lib/links.js';

export const EMPTYING_FILTERS = ['handler', 'concurrency_key', 'unique_key', 'worker'];

/** @type {(name: string, filter: Filter, onChange: () => void) => Promise<void>} */
export async function emptyQueue(name, filter, onChange) {
  const targets = [{ path: `${queuePath(name)}/empty`, filter }];
  const selection = Object.entries(filter)
    .map(([field, value]) => `the ${field.replace('_', ' ')} ${exactName(value)}`);
  const preview = await send(targets, {}, true);
  if (preview.done === 0 && !preview.more) {
    report({ ...preview, skipped: 0 }, 'No executions are waiting.');
    return;
  }
  await confirmAction({
    title: selection.length > 0 ? `Cancel the backlog of ${selection.join(' and ')}?` : `Empty the queue ${name}?`,
    text: html`
      <${Affected} pages=${preview.affected} />
      ${warningsOf(preview)}
      <p class="notice warn">
        One-time jobs are cancelled and can't be redelivered.${' '}
        Jobs that depend on these executions with <code>after_outcome: any</code> will start.
      </p>
      The waiting executions are cancelled. Running, sleeping and future ones, and retries that aren't due, stay.${' '}
      Recurring jobs keep their schedules${preview.recurring > 0 && ` (${count(preview.recurring)} waiting)`}.`,
    inputs: [{ label: 'Reason (optional)' }],
    action: `Cancel ${amount(preview, 'waiting execution')}`,
    risky: true,
    run: async reason => {
      const totals = await send(targets, reason.trim() ? { reason } : {}, false).finally(onChange);
      report(totals, `${plural(totals.done, 'execution')} cancelled.`);
    },
  });
}

/** @param {string} name */
export async function deleteQueue(name) {
  /** @type {Api.Queue} */
  const { paused, waiting } = await get(queuePath(name));
  const backlog = plural(waiting, 'waiting execution');
  await confirmAction({
    title: `Delete the queue ${name}?`,
    text: html`
      ${(paused || waiting > 0) && html`
        <p class="notice warn">
          ${paused && 'The queue is paused, and deleting it ends the pause. '}
          ${waiting > 0 && `Its ${backlog} can then start at once. To discard the backlog, use "Empty queue" first.`}
        </p>`}
      This removes its limits and other settings. Its jobs are kept, and run without limits.`,
    action: waiting > 0 ? `Delete queue and release ${backlog}` : 'Delete queue',
    risky: true,
    run: async () => {
      await request('DELETE', queuePath(name));
      toast(`${name} was deleted.`);
      location.hash = '#/queues';
    },
  });
}
