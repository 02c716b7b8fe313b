import { inspect } from 'node:util';
import type { AnyEventOptions, AnyEventResult, EventOptions } from '../tasks/resumable.js';
import { AnyWait, DEADLINE_SUFFIX, type Decision, LEFT_OPEN } from './any-wait.js';
import type { CaughtFailures } from './caught-failures.js';
import type { HandlerPass } from './handler-pass.js';
import { Branches } from './inference/branches.js';
import { idOf } from './marks.js';
import type { Call } from './pending-call.js';
import type { Entry } from './step-journal.js';
import type { StepRequests } from './step-requests.js';
import { clampedDuration, MIN_WAIT_MS, sleepEnd } from './wait-durations.js';

const MAX_EVENTS = 100;
const WAIT_SUFFIX = ' (wait)';
const DECISION_SUFFIX = ' (decision)';
/** An event that wins one call this often is probably expected to be consumed. */
const SUSPECT_WINS = 3;

/** Runs the calls of `waitForEvent` and `waitForAny` in one pass. */
export class EventWaits {
  /** The events that the calls of `waitForAny` have listed so far. */
  readonly #listed = new Set<string>();

  constructor(
    private readonly pass: HandlerPass,
    private readonly requests: StepRequests,
    private readonly caught: CaughtFailures,
  ) {}

  waitForEvent(name: string, options: EventOptions): Promise<unknown> {
    if (options?.timeout === undefined) {
      throw this.pass.reject(`waitForEvent("${name}") has no timeout; expected options such as { timeout: '3d' }`);
    }
    if (this.#isLeftOpen(name)) {
      this.pass.requireOutsideStep(`waitForEvent("${name}")`);
      return this.#first(name + WAIT_SUFFIX, [name], options.timeout, ({ event: _, ...result }) => result);
    }
    const wait = { event: name, timeout: clampedDuration(options.timeout, MIN_WAIT_MS) };
    const start = async (call: Call) => {
      await this.caught.storeBefore(call);
      call.wait = wait;
    };
    const read = (entry: Entry) =>
      entry.timed_out ? { timedOut: true } : { timedOut: false, value: entry.result ?? null };
    return this.pass.call('event', name, start, read);
  }

  waitForAny(name: string, options: AnyEventOptions): Promise<unknown> {
    const { pass } = this;
    const subject = `waitForAny("${name}")`;
    pass.requireOutsideStep(subject);
    if (options?.timeout == null) {
      throw pass.reject(`${subject} has no timeout; expected options such as { events: ['paid'], timeout: '3d' }`);
    }
    const { events, timeout } = options;
    if (!Array.isArray(events) || events.length === 0 || events.length > MAX_EVENTS) {
      const actual = Array.isArray(events) ? `${events.length} events` : `the events ${inspect(events).slice(0, 200)}`;
      throw pass.reject(`${subject} has ${actual}; expected an array of 1 to ${MAX_EVENTS} names`);
    }
    events.forEach((event) => pass.checkName(`name of an event in ${subject}`, event));
    const repeated = events.find((event, index) => events.indexOf(event) < index);
    if (repeated !== undefined) {
      throw pass.reject(`${subject} lists the event "${repeated}" twice; expected distinct names`);
    }
    events.forEach((event) => this.#listed.add(event));
    return this.#first(name, [...events], timeout, (result) => result);
  }

  /** Returns whether `waitForAny` owns the wait for an event, which then can't have the timeout of a `waitForEvent`. */
  #isLeftOpen(name: string): boolean {
    const { marks, names, order, journal } = this.pass;
    const wait = { name, use: names.next(name, false).use };
    if (marks.number('nested', idOf(wait)) === LEFT_OPEN) {
      return true;
    }
    // Concurrent calls can come in another order than before, so what an earlier pass has done takes precedence.
    const wasOpen = Object(journal.find(name + WAIT_SUFFIX + DECISION_SUFFIX, 1)?.result).event === name;
    return (wasOpen || this.#listed.has(name)) && !order.intervalOf(wait);
  }

  /** Makes the call a step that is blocked until there is a winner, and then stores it. */
  #first(
    name: string,
    events: string[],
    timeout: AnyEventOptions['timeout'],
    convert: (result: AnyEventResult) => unknown,
  ): Promise<unknown> {
    const { pass } = this;
    pass.checkName('name of waitForAny', name, DEADLINE_SUFFIX);
    const end = sleepEnd(timeout, MIN_WAIT_MS);
    const waits = new AnyWait(pass, name, events, end);
    const start = async (call: Call) => {
      await this.caught.storeBefore(call);
      call.wait = { name: name + DEADLINE_SUFFIX, ...end };
      call.anyWait = {
        begin: (pending) => waits.begin(call.use, pending),
        check: () => this.#storeWinner(name, call, waits),
      };
    };
    const read = ({ result }: Entry) => {
      if (isDecision(result)) {
        return convert(waits.result(result));
      }
      const message = `"${name}${DECISION_SUFFIX}" was stored by a step, but is now used by waitForAny; choose another name`;
      return Promise.reject(pass.reject(message));
    };
    return pass.call('step', name + DECISION_SUFFIX, start, read);
  }

  #storeWinner(name: string, call: Call, waits: AnyWait): void {
    const decision = waits.decide(call.use);
    if (decision) {
      call.wait = call.anyWait = undefined;
      this.#warnOfRepeats(name, decision);
      // A failed request has already failed the pass, which rejects the call.
      const store = () => this.requests.store(call.name, call.use, decision).catch(() => {});
      this.pass.queue.track(Branches.run(undefined, store));
    }
  }

  /** Warns once per execution, before the decision is stored. */
  #warnOfRepeats(name: string, { event }: Decision): void {
    const wins = new Map<string, number>();
    for (const entry of this.pass.journal.entries.values()) {
      if (entry.name.endsWith(DECISION_SUFFIX) && isDecision(entry.result) && entry.result.event !== null) {
        const key = `${entry.name}\0${entry.result.event}`;
        wins.set(key, (wins.get(key) ?? 0) + 1);
      }
    }
    const earlier = event === null ? 0 : wins.get(`${name}${DECISION_SUFFIX}\0${event}`);
    if (earlier === SUSPECT_WINS - 1 && Math.max(...wins.values()) === earlier) {
      this.pass.warn(
        'repeated winner',
        `gets the event "${event}" from waitForAny("${name}") for the third time, because events aren't consumed; ` +
          `remove the event from the list once it has won, or number the names, as in "${event}-2"`,
      );
    }
  }
}

function isDecision(value: unknown): value is Decision {
  const { event } = Object(value);
  return event === null || typeof event === 'string';
}
