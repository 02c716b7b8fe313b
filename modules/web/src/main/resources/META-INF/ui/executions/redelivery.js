// Redelivers one execution.
import { confirmAction, toast } from '../components/dialogs.js';
import { get, post } from '../lib/api.js';
import { executionPath, jobPath, query } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';

/** @typedef {Api.SettledExecution} ExecutionRow */

/** @type {(execution: ExecutionRow, options?: Api.RedeliveryRequest) => Promise<void>} */
async function redeliver(execution, options) {
  await post(pathOf(execution, `${executionPath(execution.job_id, execution.scheduled_at)}/redeliver`), options);
  toast('The execution was queued for redelivery.');
}

/**
 * Asks how to redeliver an execution, offering the options that apply to its job.
 * @param {ExecutionRow} execution
 * @param {() => void} [onChange]
 */
export async function confirmRedelivery(execution, onChange) {
  const [job, dependents] = await Promise.all([
    get(pathOf(execution, jobPath(execution.job_id))),
    get(pathOf(execution, `/jobs${query({ after: execution.job_id, limit: 1 })}`)),
  ]);
  const canResume = (job.handler || job.completion) && execution.outcome !== 'completed';
  const options = [
    ...canResume ? [['resume', 'Resume from the last checkpoint instead of starting over']] : [],
    ...dependents.jobs.length > 0 ? [['include_dependents', 'Also repeat the jobs that depend on it']] : [],
  ];
  await confirmAction({
    title: 'Redeliver this execution?',
    text: 'It is delivered again with the same webhook-id, using the job\'s current settings.',
    inputs: options.map(([, label]) => ({ label, type: 'checkbox' })),
    action: 'Redeliver',
    run: (...checked) => {
      const chosen = options.filter((_, i) => checked[i]).map(([name]) => [name, true]);
      return redeliver(execution, Object.fromEntries(chosen)).then(onChange);
    },
  });
}

/** @type {(row: ExecutionRow, onChange?: () => void) => Promise<void>} asks first if a checkpoint could be lost */
export async function redeliverRow(row, onChange) {
  const job = await get(pathOf(row, jobPath(row.job_id)));
  return job.handler || job.completion ? confirmRedelivery(row, onChange) : redeliver(row).then(onChange);
}
