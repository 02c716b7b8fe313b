// The actions and links for the sleeps, events and child jobs of a resumable execution.
import { html } from '../standalone.module.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { statusColor, statusLabel } from '../components/status.js';
import { get, post } from '../lib/api.js';
import { count } from '../lib/format.js';
import { objectText } from '../lib/json-text.js';
import { executionLink, executionPath, jobLink, jobPath, query } from '../lib/links.js';
import { pathOf } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';

const CHILD_STATES =
  /** @type {const} */ (['completed', 'failed', 'timeout', 'cancelled', 'missed', 'skipped', 'unknown', 'open']);

/** @type {(total: number, adjective?: string) => string} */
export const childCount = (total, adjective = '') => `${count(total)} ${adjective}child${total === 1 ? '' : 'ren'}`;

/** @type {(group: Api.Step) => number} */
export const unsuccessfulChildren = ({ total = 0, completed = 0, open = 0, timed_out: timedOut }) =>
  total - completed - (timedOut ? 0 : open);

/** @type {(use?: number) => string} */
export const useSuffix = use => use ? ` (use ${use})` : '';

/**
 * @param {Api.ExecutionDetails} execution
 * @param {string[]} awaited the names of the events that it waits for
 * @param {string[]} received the names that have a value
 * @param {() => void} onChange
 */
export const confirmEvent = ({ job_id: id, scheduled_at: at }, awaited, received, onChange) => confirmAction({
  title: 'Send an event',
  text: 'The handler continues with this value. It can\'t be changed afterward.',
  inputs: [
    { label: 'Name', value: awaited.length === 1 ? awaited[0] : '', required: true, hint: 'Waits for', choices: awaited },
    { label: 'Value (JSON)', multiline: true, rows: 4, class: 'mono' },
    { label: 'ID (optional)', maxlength: 128, hint: 'Needed if the handler waits for several events with this name.' },
  ],
  action: 'Send event',
  caution: (chosen, value, eventId) => [
    !awaited.includes(chosen) && `The execution isn't waiting for "${chosen}", so it will keep waiting.`,
    received.includes(chosen) && !eventId && `"${chosen}" already has a value, so an event without an ID is ignored.`,
    !value.trim() && 'Without a value, the handler receives null, also in every retry.',
  ].filter(Boolean).join(' '),
  run: async (chosen, value, eventId) => {
    const json = value.trim() || 'null';
    try {
      JSON.parse(json);
    } catch {
      throw new Error('The value isn\'t valid JSON. Put text in double quotes.');
    }
    /** @type {[string, string][]} */
    const identity = eventId ? [['id', JSON.stringify(eventId)]] : [];
    const body = objectText([['name', JSON.stringify(chosen)], ['value', json], ...identity]);
    const { applied } = await post(`${executionPath(id, at)}/events`, body).finally(onChange);
    const repeated = eventId
      ? 'An event with this ID was sent before. Nothing changed.'
      : 'The event was sent before, and keeps its first value.';
    toast(applied ? 'The event was sent.' : repeated);
  },
});

/**
 * @param {{job_id: string, namespace?: string}} execution
 * @param {() => void} [onChange]
 * @param {string[]} [undecided] the names of its open waitForAny calls, whose deadlines are sleeps
 */
export const confirmWake = (execution, onChange, undecided = []) => confirmAction({
  title: `End the sleep of ${execution.job_id} now?`,
  text: 'The handler continues early. This ends all sleeps of all of the job\'s executions.'
    + undecided.map(name => ` The wait "${name}" times out, as if no event had arrived in time.`).join(''),
  action: 'End sleep',
  run: async () => {
    const job = await post(pathOf(execution, `${jobPath(execution.job_id)}/retry`)).finally(onChange);
    toast(job.retrying && !job.sleep_ended
      ? 'The job had a pending retry, which was started instead. No sleep was ended.'
      : 'The sleep was ended.');
  },
});

/**
 * Loads the parent of a child, which only the details of its execution name.
 * @type {(child: {job_id: string, scheduled_at: string, namespace?: string}) => Api.ExecutionDetails['parent']}
 */
export function useParent(child) {
  const path = pathOf(child, executionPath(child.job_id, child.scheduled_at));
  return useData(() => get(path), [path]).data?.parent;
}

/** @param {{parent: NonNullable<Api.ExecutionDetails['parent']>}} props */
export const ParentNotice = ({ parent }) => html`
  <div class="notice">
    This is the child <code>${parent.key}</code> in the step <code>${parent.group}</code>${useSuffix(parent.use)} of${' '}
    <a href=${executionLink(parent.job_id, parent.scheduled_at)}>${parent.job_id}</a>.${' '}
    <a href="#/executions${query({ parent: parent.execution_id })}">Show all children</a>
  </div>`;

/** @param {{step: Api.Step, parent: string}} props */
export function ChildCounts({ step, parent }) {
  const { open = 0, cancelled = 0 } = step;
  // A timeout cancels the children that were open then.
  const counts = step.timed_out ? { ...step, open: 0, cancelled: cancelled + open } : step;
  return html`
    <div class="row">
      ${CHILD_STATES.filter(name => counts[name]).map(name => html`
        <a class="state ${statusColor(name)}" href="#/executions${query({ parent, status: name })}">
          ${count(counts[name] ?? 0)} ${statusLabel(name).toLowerCase()}
        </a>`)}
    </div>
    ${step.failures?.map(({ key, job_id: id, error }) => html`
      <div class="sub"><a href=${jobLink(id)}><bdi>${key}</bdi></a>: <bdi>${error}</bdi></div>`)}`;
}
