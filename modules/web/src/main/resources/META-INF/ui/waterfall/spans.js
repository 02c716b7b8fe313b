// Turns an execution's attempts, steps and children into the rows of its waterfall.
import { statusColor, statusLabel, stateOf } from '../components/status.js';
import { resultOf } from '../executions/execution-table.js';
import { useSuffix } from '../executions/steps.js';
import { elapsed, timeOfDay } from '../lib/format.js';
import { callSpans } from './call-spans.js';
import { interval, stepSpans } from './step-spans.js';

/**
 * @import { IconName } from '../components/icons.js'
 * @import { LoadedStep } from '../executions/execution-api.js'
 *
 * @typedef {object} Span
 * @property {string} key
 * @property {number} depth
 * @property {IconName} icon
 * @property {string} color
 * @property {string} name
 * @property {string} [note] follows the name
 * @property {string} [state] says what the color means
 * @property {string} [message] an error or a deadline, which gets a line of its own
 * @property {number} start
 * @property {number} end
 * @property {boolean} [isWork] false for a wait, and for a span that contains waits
 * @property {boolean} [isOpen]
 * @property {{start: number, end: number}[]} [passes] the parts of an attempt in which its handler ran
 * @property {number} [attemptIndex]
 * @property {LoadedStep} [step]
 * @property {string} [href]
 * @property {string} [traceUrl]
 *
 * @typedef {{execution: Api.ExecutionDetails, steps: LoadedStep[], children: Api.SettledExecution[]}} History
 */

/** A shorter wait before the first attempt gets no row. */
const MIN_WAIT_MS = 100;
/** The SDKs' own records. */
const INTERNAL_STEPS = ['(retried steps)', '(nested steps)'];

/** @type {(attempt: Api.Attempt, steps: Span[]) => Span[]} a step that threw is stored only as a name */
function failedStep(attempt, steps) {
  const { start, end } = interval(attempt, 0);
  return attempt.failed_step === undefined ? [] : [{
    key: `failed ${attempt.attempt}`, depth: 1, icon: 'cross', color: 'bad', name: attempt.failed_step,
    state: 'Failed', message: resultOf(attempt), isWork: true,
    start: Math.max(start, ...steps.filter(each => each.step?.done && each.end <= end).map(each => each.end)), end,
  }];
}

/** @type {(attempt: Api.Attempt) => Span[]} */
function unreachedStep(attempt) {
  const { end } = interval(attempt, 0);
  return attempt.unreached_step === undefined ? [] : [{
    key: `unreached ${attempt.attempt}`, depth: 1, icon: 'cross', color: 'warn', name: attempt.unreached_step,
    state: 'Not reached', start: end, end,
    message: 'This step failed earlier, and the handler completed without reaching it again. Work may be missing.',
  }];
}

/** @type {(number: number, history: History, now: number) => Span[]} a step is stored only when it has finished */
function unfinishedWork(number, { execution, steps }, now) {
  const pass = execution.passes?.find(each => each.attempt === number && !each.ended_at);
  const last = steps.filter(step => step.done && !INTERNAL_STEPS.includes(step.name))
    .sort((a, b) => interval(a, 0).end - interval(b, 0).end).at(-1);
  if (!pass || !last) {
    return [];
  }
  const start = Math.max(Date.parse(pass.started_at), interval(last, 0).end);
  const end = Math.max(start, now);
  return [{
    key: 'unfinished', depth: 1, icon: 'play', color: statusColor('running'), name: 'Running', start, end,
    message: `Running for ${elapsed(end - start)} after the step ${last.name}${useSuffix(last.use)}`,
    isWork: true, isOpen: true,
  }];
}

/**
 * Returns the attempt, followed by its steps.
 * @type {(number: number, history: History, calls: Map<LoadedStep, Span[]>, now: number) => Span[]}
 */
function attemptSpans(number, history, calls, now) {
  const { execution } = history;
  const index = execution.attempts.findIndex(each => each.attempt === number);
  const attempt = execution.attempts[index];
  const steps = history.steps.filter(step => step.attempt === number && !INTERNAL_STEPS.includes(step.name))
    .sort((a, b) => Date.parse(a.started_at) - Date.parse(b.started_at))
    .flatMap(step => calls.get(step) ?? stepSpans(step, history, now));
  const passes = [...execution.passes ?? [], ...execution.attempts].filter(each => each.attempt === number)
    .map(each => interval(each, now));
  const parts = [...passes, ...steps.filter(each => each.depth === 1)];
  if (parts.length === 0) {
    return [];
  }
  const start = Math.min(...parts.map(each => each.start));
  /** @type {Span} the history may no longer have the attempt of an old step */
  const span = {
    key: `attempt ${number}`, depth: 0, icon: 'play', color: 'calm', name: `Attempt ${number}`, passes,
    start, end: Math.max(...parts.map(each => each.end)),
  };
  if (attempt) {
    const state = attempt.error_type ? 'failed' : 'completed';
    return [{
      ...span, color: statusColor(state), state: statusLabel(state), end: interval(attempt, now).end,
      note: attempt.worker ?? (attempt.http_status ? `HTTP ${attempt.http_status}` : ''),
      message: attempt.error_type && !attempt.failed_step ? resultOf(attempt) : '',
      attemptIndex: index, traceUrl: attempt.trace_url,
    }, ...steps, ...failedStep(attempt, steps), ...unreachedStep(attempt)];
  }
  const state = stateOf(execution);
  return [number < nextAttempt(execution) ? span : {
    ...span, color: statusColor(state), note: statusLabel(state), end: Math.max(start, now),
    isOpen: !execution.outcome, traceUrl: execution.trace_url,
  }, ...steps, ...unfinishedWork(number, history, now)];
}

/** @type {(execution: Api.ExecutionDetails) => number} */
const nextAttempt = ({ attempts }) => (attempts.at(-1)?.attempt ?? 0) + 1;

/** @type {(execution: Api.ExecutionDetails, start: number, now: number) => Span} an attempt without a lease so far */
function upcomingSpan(execution, start, now) {
  const { attempts_limit: limit, next_attempt_at: at } = execution;
  const state = stateOf(execution);
  return {
    key: 'next', depth: 0, icon: state === 'running' ? 'play' : 'clock', color: statusColor(state),
    name: `Attempt ${nextAttempt(execution)}${limit ? ` of ${limit}` : ''}`,
    note: at ? `due ${timeOfDay(at)}` : statusLabel(state), isOpen: true, start, end: Math.max(start, now),
  };
}

/** @type {(history: History, clock: number) => Span[]} */
export function spansOf(history, clock) {
  const { execution, steps } = history;
  const now = execution.outcome && execution.recorded_at ? Date.parse(execution.recorded_at) : clock;
  const numbers = new Set([...execution.attempts, ...execution.passes ?? [], ...steps].map(each => each.attempt));
  // The history doesn't record which attempt began a redelivery.
  const gapName = ['redelivered', 'backfilled'].includes(execution.origin) ? 'Between attempts' : 'Waited to retry';
  const calls = callSpans(history, now);
  let idleSince = Date.parse(execution.scheduled_at);
  /** @type {Span[]} */
  const spans = [];
  for (const number of [...numbers].sort((a, b) => a - b)) {
    const rows = attemptSpans(number, history, calls, now);
    if (rows[0]?.start - idleSince >= MIN_WAIT_MS) {
      const name = spans.length === 0 ? 'Waited to start' : gapName;
      spans.push({
        key: `wait ${number}`, depth: 0, icon: 'clock', color: 'calm', name, start: idleSince, end: rows[0].start,
      });
    }
    spans.push(...rows);
    idleSince = rows[0]?.end ?? idleSince;
  }
  return execution.outcome || spans.some(span => span.depth === 0 && span.isOpen)
    ? spans
    : [...spans, upcomingSpan(execution, idleSince, now)];
}
