// Explains the effects of saving a job that its inputs don't show.
import { html } from '../standalone.module.js';
import { members } from '../lib/json-text.js';
import { visibleFields } from './job-draft.js';
import { SCHEDULES } from './job-layout.js';

const MAX_CONFLICT_VALUE_CHARS = 200;
/** The server fills these in, so their removal isn't worth a warning. */
const IMPLICIT_FIELDS = [
  'webhook_method', 'webhook_body', 'anchor', 'cron_dialect', 'time_zone', 'dst_overlap', 'triggered_runs',
];

/**
 * @param {object} props
 * @param {import('../jobs/job-api.js').StoredJob} props.original
 * @param {import('./job-draft.js').Draft} props.draft
 * @param {Fields} [props.job] the edited job
 */
export function SideEffects({ original: { job: state, settings, schema }, draft, job }) {
  const { status, retrying, next_due: nextDue } = state;
  const { stored } = visibleFields(schema, draft);
  const expected = [...IMPLICIT_FIELDS, ...SCHEDULES.map(([name]) => name)];
  const removed = [...draft.base.keys()].filter(name => !stored.has(name) && !expected.includes(name));
  const keepsDueExecution = ['"allow"', '"queue"'].includes(job?.get('overlap_policy') ?? '');
  const isAhead = Date.parse(nextDue ?? '') > Date.now();
  const isWaiting = status === 'paused' ? !retrying : isAhead;
  const mayMove = status === 'pending' && !keepsDueExecution;
  const isRescheduled = job && settings.has('timestamp') && job.get('timestamp') !== settings.get('timestamp');
  const movesRetry = retrying && (job?.get('overlap_policy') ?? '"skip"') === '"skip"';
  const started = movesRetry
    ? 'This job is waiting for a retry. The new time moves that retry. If you also change its payload, handler or URL,'
      + ' it runs with a new ID.'
    : 'This job has already started or finished. Changing its schedule adds an execution with a new ID.';
  return html`
    ${removed.length > 0 && html`
      <div class="notice warn">These settings no longer apply and will be removed: ${removed.join(', ')}.</div>`}
    ${isRescheduled && !isWaiting && html`
      <div class="notice warn">
        ${mayMove
          ? 'This job is already due. A future time moves its execution, unless that was triggered or has started.'
          : started}
      </div>`}`;
}

/** @param {{conflict: import('../jobs/job-api.js').EditConflict}} props */
export function Conflict({ conflict: { message, latest, fields } }) {
  const state = members(JSON.stringify(latest.job));
  /** @param {string} name */
  const value = name => {
    const json = latest.settings.get(name) ?? state.get(name) ?? 'removed';
    return json.length > MAX_CONFLICT_VALUE_CHARS ? `${json.slice(0, MAX_CONFLICT_VALUE_CHARS)}…` : json;
  };
  return html`
    <div class="notice warn" role="alert">
      <b>${message}</b> The new values are:
      <ul>${fields.map(name => html`<li><code>${name}: ${value(name)}</code></li>`)}</ul>
      The fields that you edited still contain your input, and the others were updated. Review them and save again.
    </div>`;
}
