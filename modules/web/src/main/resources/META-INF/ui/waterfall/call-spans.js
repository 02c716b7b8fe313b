// The rows of tryStep and waitForAny: one for the call, and its steps and waits below it.
import { choicesOf, failedTries, keptEvents } from '../executions/calls.js';
import { useSuffix } from '../executions/steps.js';
import { count, timeOfDay } from '../lib/format.js';
import { interval, stepSpans } from './step-spans.js';

/**
 * @import { Choice, Try } from '../executions/calls.js'
 * @import { LoadedStep } from '../executions/execution-api.js'
 * @import { History, Span } from './spans.js'
 */

/** @type {Partial<Span>} */
const FAILED_TRY = { icon: 'cross', color: 'bad', state: 'Failed', note: '' };

/** @type {(each: Try, history: History, now: number) => Span} */
const trySpan = ({ step, hasFailed, reason }, history, now) => ({
  ...stepSpans(step, history, now)[0], ...hasFailed && FAILED_TRY, message: hasFailed ? reason ?? 'Failed' : '',
});

/** @type {(tries: Try[], history: History, now: number) => Span[]} */
function triesSpans(tries, history, now) {
  if (!tries[0].backoff) {
    return [trySpan(tries[0], history, now)];
  }
  const parts = tries.flatMap((each, i) => [
    { ...trySpan(each, history, now), depth: 2, name: `Try ${i + 1}` },
    ...each.backoff ? [{ ...stepSpans(each.backoff, history, now)[0], depth: 2, name: 'Backoff' }] : [],
  ]);
  const [{ key, start }, last] = [parts[0], parts[parts.length - 1]];
  const isUnfinished = last.step?.kind === 'sleep';
  const isOpen = isUnfinished && !history.execution.outcome;
  return [{
    key: `tries ${key}`, depth: 1, name: tries[0].step.name, isOpen,
    start, end: isOpen ? Math.max(start, now) : last.end,
    note: `${count(tries.length)} ${tries.length === 1 ? 'try' : 'tries'}${isOpen ? ' so far' : ''}`,
    ...isUnfinished
      ? { icon: 'retry', color: isOpen ? 'warn' : 'calm', state: isOpen ? 'Retrying' : 'Not finished' }
      : { icon: last.icon, color: last.color, state: last.state },
  }, ...parts];
}

/** @type {(wait: LoadedStep, choice: Choice, isOpen: boolean) => Partial<Span>} */
function waitState(wait, { deadline, decision, winner }, isOpen) {
  if (wait === winner || (wait.done && !wait.timed_out && !decision)) {
    return {};
  }
  if (isOpen) {
    return { message: wait === deadline && wait.until && !wait.done ? `Times out ${timeOfDay(wait.until)}` : '' };
  }
  const lateness = winner ? 'Arrived later' : 'Arrived';
  const [arrival, expiry] = [wait.done && !wait.timed_out ? lateness : 'Did not arrive', winner ? 'Not reached' : ''];
  return { color: 'calm', state: '', message: '', isOpen: false, note: wait === deadline ? expiry : arrival };
}

/** @type {(choice: Choice, history: History, now: number) => Span[]} no wait extends beyond the call */
function choiceSpans(choice, history, now) {
  const { name, deadline, events, decision, winner } = choice;
  const key = `choice ${deadline.use} ${name}`;
  const { start, end } = interval({ started_at: deadline.started_at, ended_at: decision?.ended_at }, now);
  const decidedAt = winner ? Math.max(start, interval(winner, now).end) : end;
  const isOpen = !decision && !history.execution.outcome;
  const parts = [...events, deadline].map(wait => {
    const [span] = stepSpans(wait, history, now);
    return {
      ...span, key: `${key} ${span.key}`, depth: 2, start, end: Math.max(start, Math.min(span.end, decidedAt)),
      ...wait === deadline && { name: 'Deadline', icon: /** @type {const} */ ('clock') },
      ...waitState(wait, choice, isOpen),
    };
  });
  const result = winner === deadline ? 'Timed out' : winner?.name;
  return [{
    key, depth: 1, icon: 'bolt', name: name + useSuffix(deadline.use), start, end, isOpen, step: decision,
    color: decision || isOpen ? 'asleep' : 'calm', state: decision && 'Done',
    note: decision ? result : isOpen ? 'Waiting' : 'Not finished',
  }, ...parts];
}

/**
 * Returns the rows of the steps that belong to a call. Its first step has all of them, even if a later attempt has
 * continued the call, and the others have none.
 * @type {(history: History, now: number) => Map<LoadedStep, Span[]>}
 */
export function callSpans(history, now) {
  const { steps, execution } = history;
  /** @type {Map<LoadedStep, Span[]>} */
  const rows = new Map(keptEvents(steps, execution).map(event => [event, []]));
  for (const tries of failedTries(steps)) {
    tries.flatMap(({ step, backoff, givenUp }) => [step, backoff, givenUp]).forEach(step => step && rows.set(step, []));
    rows.set(tries[0].step, triesSpans(tries, history, now));
  }
  for (const choice of choicesOf(steps, execution)) {
    rows.set(choice.decision ?? choice.deadline, []).set(choice.deadline, choiceSpans(choice, history, now));
  }
  return rows;
}
