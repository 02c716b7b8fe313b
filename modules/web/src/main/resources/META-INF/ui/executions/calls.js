// Finds the calls of tryStep and waitForAny among the ordinary steps and waits that the SDKs store for them.
// Completion deletes the values of steps, so names, times and orders must be enough wherever they can be.

const BACKOFF = ' (backoff)';
const DEADLINE = ' (deadline)';
const DECISION = ' (decision)';
const GIVEN_UP = ' (failed)';
const FAILED = '(failed)';
/** The events of waitForAny stay open for 365 days, less the time that was left of the lease. */
const MIN_OPEN_MS = 300 * 86_400_000;

/**
 * @import { LoadedStep } from './execution-api.js'
 *
 * @typedef {object} Try
 * @property {LoadedStep} step
 * @property {boolean} hasFailed
 * @property {string} [reason]
 * @property {LoadedStep} [backoff]
 * @property {LoadedStep} [givenUp] the empty step that follows the last try if that has failed
 *
 * @typedef {object} Choice a call of waitForAny
 * @property {string} name
 * @property {LoadedStep} deadline
 * @property {LoadedStep[]} events those that are known to belong to it
 * @property {LoadedStep} [decision]
 * @property {LoadedStep} [winner] an event or the deadline
 */

/** @type {(step: LoadedStep, suffix: string) => string|undefined} the name of the call that a sleep belongs to */
const callOf = ({ kind, name }, suffix) =>
  kind === 'sleep' && name.endsWith(suffix) ? name.slice(0, -suffix.length) : undefined;

/** @type {(step: LoadedStep) => {reason: unknown}|undefined} a failed try, or the final failure of a plain step */
function failureOf({ kind, result }) {
  const value = Object(result);
  return kind === 'failure' && typeof value.reason === 'string' ? value : value[FAILED];
}

/** @type {(steps: LoadedStep[]) => Try[][]} the calls with a failed try or a final failure */
export function failedTries(steps) {
  const byKey = new Map(steps.map(step => [`${step.kind} ${step.use} ${step.name}`, step]));
  /** @type {Map<string, Try[][]>} */
  const byName = new Map();
  for (const step of steps.filter(({ kind }) => kind === 'step' || kind === 'failure')) {
    const failure = failureOf(step);
    const [backoff, givenUp] = failure || step.resultJson === undefined
      ? [byKey.get(`sleep ${step.use} ${step.name}${BACKOFF}`), byKey.get(`step ${step.use} ${step.name}${GIVEN_UP}`)]
      : [];
    const calls = byName.get(step.name) ?? [];
    const earlier = calls.at(-1)?.at(-1)?.backoff ? calls.pop() ?? [] : [];
    const reason = failure ? String(failure.reason) : undefined;
    calls.push([...earlier, { step, hasFailed: Boolean(failure || backoff || givenUp), reason, backoff, givenUp }]);
    byName.set(step.name, calls);
  }
  return [...byName.values()].flat().filter(tries => tries[0].hasFailed);
}

/** @type {(steps: LoadedStep[], execution: Api.ExecutionDetails) => LoadedStep[]} the events of all waitForAny calls */
export function keptEvents(steps, execution) {
  const starts = new Set(steps.filter(step => callOf(step, DEADLINE) !== undefined).map(step => step.started_at));
  return steps.filter(step => step.kind === 'event' && starts.has(step.started_at)
    && Date.parse(step.until ?? '') > Date.parse(execution.scheduled_at) + MIN_OPEN_MS);
}

/** @type {(steps: LoadedStep[]) => LoadedStep[]} */
export const receivedEvents = steps => steps.filter(step => step.kind === 'event' && step.done && !step.timed_out);

/** @type {(choice: Choice, steps: LoadedStep[], kept: LoadedStep[]) => LoadedStep|undefined} */
function winnerOf({ deadline, events, decision }, steps, kept) {
  if (decision?.resultJson !== undefined) {
    const { event, use } = Object(decision.result);
    // A decision omits the use of a name's first value.
    return event === null
      ? deadline
      : receivedEvents(steps).find(step => step.name === event && (!use || step.use === use));
  }
  // An event that another call has opened may be in this call's list too, or not.
  const others = kept.filter(event =>
    !events.includes(event) && Date.parse(event.ended_at ?? '') >= Date.parse(deadline.started_at));
  const ended = [...events, deadline, ...others]
    .filter(step => step.done && Number(step.order) < Number(decision?.order))
    .sort((a, b) => Number(a.order) - Number(b.order));
  return others.includes(ended[0]) && ended.length > 1 ? undefined : ended[0];
}

/** @type {(steps: LoadedStep[], execution: Api.ExecutionDetails) => Choice[]} the calls that had to wait */
export function choicesOf(steps, execution) {
  const kept = keptEvents(steps, execution);
  /** @type {Map<string, LoadedStep[]>} the rounds of a loop share their events, which only the first one begins */
  const previous = new Map();
  return steps.flatMap((deadline, i) => {
    const name = callOf(deadline, DEADLINE);
    if (name === undefined || kept.length === 0) {
      return [];
    }
    const wasOpen = kept.filter(event => Date.parse(event.started_at) <= Date.parse(deadline.started_at)
      && !(Date.parse(event.ended_at ?? '') < Date.parse(deadline.started_at)));
    const known = wasOpen.filter(event => event.started_at === deadline.started_at
      || name === `${event.name} (wait)` || previous.get(name)?.includes(event));
    const events = known.length > 0 ? known : wasOpen;
    previous.set(name, events);
    const decision = steps.slice(i)
      .find(step => step.kind === 'step' && step.name === name + DECISION && step.use === deadline.use);
    const winner = winnerOf({ name, deadline, events, decision }, steps, kept);
    const all = winner && winner !== deadline && !events.includes(winner) ? [winner, ...events] : events;
    return [{ name, deadline, events: all, decision, winner }];
  });
}

/**
 * Returns the open waits without those that decided calls have left behind. Nothing records which of the open events a
 * later call lists, so they all count while any call is undecided.
 * @type {(steps: LoadedStep[], execution: Api.ExecutionDetails) => {waits: LoadedStep[], undecided: Choice[]}}
 */
export function awaitedOf(steps, execution) {
  if (execution.outcome) {
    return { waits: [], undecided: [] };
  }
  const choices = choicesOf(steps, execution);
  const undecided = choices.filter(choice => !choice.decision);
  const ignored = new Set([
    ...choices.map(choice => choice.deadline), ...undecided.length > 0 ? [] : keptEvents(steps, execution),
  ]);
  return { waits: steps.filter(step => !step.done && !ignored.has(step)), undecided };
}
