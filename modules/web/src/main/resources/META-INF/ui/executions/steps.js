// The steps, sleeps, events and child jobs of a resumable execution.
import { html, useState } from '../standalone.module.js';
import { CodeBlock } from '../components/controls.js';
import { Progress, table } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { Panel } from '../components/page.js';
import { statusColor, statusLabel } from '../components/status.js';
import { post } from '../lib/api.js';
import { count, elapsed, relative, timeOfDay } from '../lib/format.js';
import { indent, objectText } from '../lib/json-text.js';
import { executionLink, executionPath, jobLink, query } from '../lib/links.js';

/** @import { LoadedStep } from './execution-api.js' */

const MAX_SHOWN = 20;
const MAX_INLINE_RESULT_CHARS = 60;
/** The filter of the Jobs page for each count of a group. */
const CHILD_FILTERS = /** @type {const} */ ([
  ['completed', { status: 'completed' }],
  ['failed', { last_outcome: 'failed' }],
  ['timeout', { last_outcome: 'timeout' }],
  ['cancelled', { status: 'cancelled' }],
  ['missed', { last_outcome: 'missed' }],
  ['skipped', {}],
  ['unknown', { last_outcome: 'unknown' }],
  ['open', { status: 'pending,in_progress,paused' }],
]);

/** @type {(total: number, adjective?: string) => string} */
export const childCount = (total, adjective = '') => `${count(total)} ${adjective}child${total === 1 ? '' : 'ren'}`;

/** @type {(group: Api.Step) => number} */
export const unsuccessfulChildren = ({ total = 0, completed = 0, open = 0, timed_out: timedOut }) =>
  total - completed - (timedOut ? 0 : open);

/** @type {(use?: number) => string} */
const useSuffix = use => use ? ` (use ${use})` : '';

/** @type {(execution: Api.ExecutionDetails, name: string, onChange: () => void) => Promise<void>} */
export const confirmEvent = ({ job_id: id, scheduled_at: at }, name, onChange) => confirmAction({
  title: 'Send an event',
  text: 'The handler continues with this value. It can\'t be changed afterward.',
  inputs: [{ label: 'Name', value: name, required: true }, { label: 'Value (JSON, optional)', multiline: true }],
  action: 'Send event',
  run: async (chosen, value) => {
    const json = value.trim() || 'null';
    try {
      JSON.parse(json);
    } catch {
      throw new Error('The value isn\'t valid JSON. Put text in double quotes.');
    }
    const body = objectText([['name', JSON.stringify(chosen)], ['value', json]]);
    const { applied } = await post(`${executionPath(id, at)}/events`, body).finally(onChange);
    toast(applied ? 'The event was sent.' : 'The event was sent before, and keeps its first value.');
  },
});

/** @param {{parent: NonNullable<Api.ExecutionDetails['parent']>}} props */
export const ParentNotice = ({ parent }) => html`
  <div class="notice">
    This is the child <code>${parent.key}</code> in the step <code>${parent.group}</code>${useSuffix(parent.use)} of${' '}
    <a href=${executionLink(parent.job_id, parent.scheduled_at)}>${parent.job_id}</a>.${' '}
    <a href="#/jobs${query({ parent: parent.execution_id })}">Show all children</a>
  </div>`;

/** @param {{step: Api.Step, parent: string}} props */
function Children({ step, parent }) {
  const { total = 0, open = 0, cancelled = 0 } = step;
  // A timeout cancels the children that were open then.
  const counts = step.timed_out ? { ...step, open: 0, cancelled: cancelled + open } : step;
  return total > 0 && html`
    <${Progress} label="Children that have ended" fraction=${(total - open) / total} />
    <div class="row">
      ${CHILD_FILTERS.filter(([name]) => counts[name]).map(([name, filter]) => html`
        <a class="state ${statusColor(name)}" href="#/jobs${query({ parent, ...filter })}">
          ${count(counts[name] ?? 0)} ${statusLabel(name).toLowerCase()}
        </a>`)}
    </div>
    ${step.failures?.map(({ key, job_id: id, error }) => html`
      <div class="sub"><a href=${jobLink(id)}><bdi>${key}</bdi></a>: <bdi>${error}</bdi></div>`)}`;
}

/** @type {(step: LoadedStep) => View} */
function resultOf({ name, resultJson: json = 'null' }) {
  return json.length <= MAX_INLINE_RESULT_CHARS ? json !== 'null' && html`<code>${json}</code>` : html`
    <details>
      <summary>Result</summary><${CodeBlock} text=${indent(json)} exact=${json} label="the result of ${name}" />
    </details>`;
}

/** @type {(step: Api.Step, hasEnded: boolean) => [color: string, label: string]} */
function stateOf(step, hasEnded) {
  if (step.kind === 'failure') {
    return ['bad', 'Failed'];
  }
  if (step.timed_out) {
    return ['bad', 'Timed out'];
  }
  if (step.done) {
    return unsuccessfulChildren(step) > 0 ? ['bad', 'Incomplete'] : ['good', 'Done'];
  }
  return hasEnded ? ['calm', 'Not finished'] : ['busy', step.kind === 'sleep' ? 'Sleeping' : 'Waiting'];
}

/** @param {{execution: Api.ExecutionDetails, steps: LoadedStep[]}} props */
export function StepsPanel({ execution, steps }) {
  const [showsAll, setShowsAll] = useState(false);
  const hasEnded = Boolean(execution.outcome);
  const now = hasEnded && execution.recorded_at ? Date.parse(execution.recorded_at) : Date.now();
  const actions = steps.length > MAX_SHOWN && html`
    <button class="plain" onClick=${() => setShowsAll(!showsAll)}>
      ${showsAll ? `Show the last ${MAX_SHOWN}` : `Show all ${count(steps.length)}`}
    </button>`;
  return html`
    <${Panel} title="Steps" flush actions=${actions}>${table(showsAll ? steps : steps.slice(-MAX_SHOWN), [
      {
        label: 'Step',
        class: 'lead',
        cell: ({ name, use, kind, total = 0 }) => html`
          <bdi class="main">${name}</bdi>${useSuffix(use)}
          ${kind === 'sleep' && html`<div class="sub">Sleep</div>`}
          ${kind === 'event' && html`<div class="sub">Event</div>`}
          ${kind === 'children' && html`<div class="sub">${childCount(total)}</div>`}`,
      },
      {
        label: 'State',
        cell: step => {
          const [color, label] = stateOf(step, hasEnded);
          return html`
            <span class="state ${color}">${label}</span>
            ${!step.done && !hasEnded && step.until && html`
              <div class="sub">${step.kind === 'sleep' ? 'Ends' : 'Times out'} ${relative(step.until)}</div>`}`;
        },
      },
      {
        label: 'Result',
        class: 'text',
        cell: step => step.kind === 'children'
          ? html`<${Children} step=${step} parent=${execution.execution_id} />`
          : resultOf(step),
      },
      steps.some(step => step.attempt > 1) && { label: 'Attempt', class: 'number', cell: step => step.attempt },
      { label: 'Started', class: 'time', cell: step => timeOfDay(step.started_at) },
      {
        label: 'Duration',
        class: 'number',
        // A failure is stored only when the next wait begins, so its duration is unknown.
        cell: step => step.kind !== 'failure' &&
          elapsed(Math.max(0, (step.ended_at ? Date.parse(step.ended_at) : now) - Date.parse(step.started_at))),
      },
    ], step => `${step.use} ${step.name}`)}<//>`;
}
