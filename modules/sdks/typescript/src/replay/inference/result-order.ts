// Frozen: see README.md in this folder.

import type * as Api from '../../api/schemas.js';
import { idOf } from '../marks.js';
import type { PassState } from '../pass-state.js';
import { type Call, type Interval, isWorkingAfter } from '../pending-call.js';
import { type Entry, isWait, keyOf } from '../step-journal.js';

/** Places early events directly after a rank, and before any failure. */
const EARLY_EVENT_OFFSET = 2 ** -24;

/**
 * Knows the order in which the handler first made its calls and received their results. Two calls overlap if each was
 * made before the other's result. Sequential calls never overlap, so a deployment can remove and reorder them.
 */
export class ResultOrder {
  /** The highest rank that the handler has received. */
  received = 0;
  /** The highest rank after which an earlier pass has made a call. */
  receivedBefore = 0;
  /** The calls of earlier passes that this one hasn't made, including those that hold nothing back. */
  readonly unreached = new Set<Interval>();
  readonly #byKey = new Map<string, Interval>();
  readonly #byId = new Map<string | undefined, Interval>();
  readonly #missing: Set<Interval>;
  /** The calls outside steps. */
  readonly #calls: Call[] = [];
  /** The former orders of the groups that a redelivery has reopened. */
  readonly #gaps: number[];
  /** The rank of the last result that was delivered in its turn. */
  #position = 0;
  /** The number of calls that had been settled before that result. */
  #positionAt = -1;
  #hasMarkedAll = false;

  constructor(private readonly pass: PassState & { races: { isConfirmed: boolean } }) {
    const { marks, journal, host } = pass;
    const steps = host.lease.steps ?? [];
    const nested = new Set(steps.flatMap(({ name }) => journal.notes.inside(name)));
    for (const [index, entry] of steps.entries()) {
      const id = host.lease.marks?.length ? idOf(entry) : '';
      const marked = marks.number('since', id);
      if (!journal.notes.read(entry) && (marked !== undefined || !isEarly(entry))) {
        const rank = rankOf(entry, marked ?? 0);
        const since = marked ?? (isWait(entry) ? receivedAtStart(steps, index) : rank);
        const isVoid = nested.has(entry.name) || journal.notes.isRetried(entry);
        this.#byKey.set(keyOf(entry.name, entry.use), this.#add({ id, entry, since, rank, isVoid }));
      }
    }
    for (const id of marks.keys('since').filter((each) => !this.#byId.has(each))) {
      this.#add({ id, entry: undefined, since: marks.number('since', id) ?? 0, rank: Infinity, isVoid: false });
    }
    this.#missing = new Set([...this.unreached].filter(({ id }) => !marks.get('free', id)));
    const orders = new Set(steps.map(({ order = 0 }) => order)).add(0);
    this.#gaps = [...orders].map((order) => order + 1).filter((next) => !orders.has(next) && next <= journal.cursor);
  }

  #add(interval: Interval): Interval {
    const { marks, journal } = this.pass;
    const { id, entry } = interval;
    interval.isMarked = marks.get('since', id) !== undefined;
    const isRevoked = journal.followsRevokedFailure(interval.since, entry?.attempt);
    interval.isLoose =
      isRevoked || Boolean(marks.get('added', id) || (marks.get('retried', id) && entry?.kind !== 'failure'));
    interval.isVoid ||= isRevoked || this.hasExpired(id) || marks.get('nested', id) !== undefined;
    this.#byId.set(id, interval);
    if (!interval.isVoid) {
      this.unreached.add(interval);
      this.receivedBefore = Math.max(this.receivedBefore, interval.since);
    }
    return interval;
  }

  find(id: string | undefined): Interval | undefined {
    return this.#byId.get(id);
  }

  intervalOf(call: { name: string; use?: number }): Interval | undefined {
    const stored = this.#byKey.get(keyOf(call.name, call.use));
    return stored ?? (this.pass.host.lease.marks?.length ? this.find(idOf(call)) : undefined);
  }

  hasExpired(id: string): boolean {
    return (this.pass.marks.number('expired', id) ?? -1) > (this.pass.marks.number('arrived', id) ?? -1);
  }

  /** The missing calls that the handler hasn't skipped. */
  get ahead(): Interval[] {
    return [...this.#missing].filter(({ rank }) => rank > this.#position);
  }

  /** Whether the handler has reached a limiter that is known to reorder its calls, and hasn't left it. */
  get isLimited(): boolean {
    const intervals = this.pass.marks.keys('queued').flatMap((id) => this.find(id) ?? []);
    return intervals.some(({ since, rank, call }) => Math.min(since, rank - 1) <= this.received && !call?.settledAt);
  }

  /** The calls after whose results a branch is working outside steps. */
  get resumed(): Call[] {
    return this.#calls.filter(isWorkingAfter);
  }

  /** Returns whether an event has arrived before this rank, and the handler hasn't waited for it yet. */
  hasEarlyEvent(rank: number): boolean {
    const isClaimed = (entry: Entry) => this.#calls.some(({ name }) => name === entry.name);
    const entries = [...this.pass.journal.entries.values()];
    return entries.some((entry) => isEarly(entry) && (entry.order ?? rank) < rank && !isClaimed(entry));
  }

  /** Records that the handler has made a call. */
  claim(call: Call): void {
    call.interval = this.intervalOf(call);
    if (call.interval) {
      call.interval.call = call;
      this.#missing.delete(call.interval);
      this.unreached.delete(call.interval);
    }
    if (call.interval?.rank === Infinity) {
      // A step that was added before an open wait finishes during that wait, and would seem to be concurrent with it.
      for (let added = call.cause; added?.isAdded; added = added.cause) {
        this.#mark(added);
      }
    }
    if (call.outer === undefined) {
      call.isNew = !call.interval && !this.pass.journal.find(call.name, call.use);
      // Sequential code continues from its previous call, even in a function that the worker hasn't counted.
      const { isSupported, isIncomplete } = this.pass.host.branches;
      call.isConcurrent = call.cause !== this.#calls.at(-1) && isSupported && !isIncomplete;
      this.#calls.push(call);
      this.#hasMarkedAll = false;
    }
  }

  /** Records that a call starts its work or its wait. */
  onStart(call: Call): void {
    this.#hasMarkedAll = false;
    call.isAdded = call.isNew && call.kind !== 'snooze' && this.#missing.size > 0 && this.ahead.length > 0;
    const hadConcurrency = this.pass.marks.showConcurrency || this.pass.host.branches.mayRace;
    if (call.isAdded ? hadConcurrency : call.isNew && call.kind === 'step' && call.cause?.isConcurrent) {
      this.#mark(call);
    }
  }

  /** Marks the pending calls if they are concurrent. A stored failure can change the use of one. */
  #markPending(): void {
    const { queue, host } = this.pass;
    if (!this.#hasMarkedAll || host.budget.hasFailure) {
      const calls = [...queue.pending].filter(({ outer }) => outer === undefined);
      this.#hasMarkedAll = calls.length > 1 || host.branches.count > 1;
      for (const call of calls) {
        call.isConcurrent ||= this.#hasMarkedAll;
        if (call.markedUse !== call.use && (call.isConcurrent || call.markedUse)) {
          this.#mark(call);
        }
      }
    }
  }

  #mark(call: Call): void {
    const { marks } = this.pass;
    const { interval, since, kind, isHeld } = call;
    if (kind !== 'snooze' && !isHeld && !interval?.entry?.done) {
      const id = idOf(call);
      call.markedUse = call.use;
      if (!marks.get('since', id)) {
        marks.add('since', id, interval?.entry ? interval.since : since);
      }
      if (call.isAdded) {
        marks.add('added', id, this.pass.host.lease.fence);
      }
    }
  }

  /** Brings the marks up to date, and returns those for the next report. */
  updateMarks(): string[] | undefined {
    const { queue, marks, races, host } = this.pass;
    this.#markPending();
    const mayHaveLosers = (host.branches.hasRaced || !host.branches.isSupported) && races.isConfirmed;
    for (const call of mayHaveLosers ? queue.pending : []) {
      if (call.markedUse && !call.hasLost && !call.failure && call.promise.hasLost) {
        call.hasLost = true;
        marks.add('free', idOf(call));
      }
    }
    return marks.unsent();
  }

  /** Returns whether a call may follow from the outcome of a race, which only marks would preserve. */
  mustFlush({ turn, outer, isAdded, cause }: Call): boolean {
    const { queue } = this.pass;
    const [oldest] = queue.pending;
    const hasRival = (oldest && oldest.turn < turn) || (queue.settled > 0 && this.pass.host.branches.count > 1);
    return outer === undefined && (isAdded || hasRival || Boolean(cause?.isConcurrent));
  }

  /** Stops waiting for a call, and returns its ID. */
  release(interval: Interval): string {
    this.#missing.delete(interval);
    interval.id ||= idOf(interval.entry as Entry);
    return interval.id;
  }

  /** Returns the pending calls that have a result, in order. */
  finished(): Call[] {
    const { queue, journal } = this.pass;
    // The response to a running request can still have a lower order.
    const limit = queue.isBusy ? journal.cursor + 1 : Infinity;
    const calls: Call[] = [];
    for (const call of queue.pending) {
      if (call.rank === Infinity) {
        const entry = journal.find(call.name, call.use);
        const { failure, kind, interval, since } = call;
        call.rank = failure?.rank ?? (entry?.kind === kind ? rankOf(entry, interval?.since ?? since) : Infinity);
      }
      if (call.rank < limit && !call.isHeld) {
        calls.push(call);
      }
    }
    return calls.sort((a, b) => a.rank - b.rank);
  }

  /** Returns the calls that must be made before this one gets its result. */
  missingFor(call: Call): Interval[] {
    const { interval, kind, markedUse, madeAt, rank } = call;
    const passed = madeAt <= this.#positionAt ? this.#position : 0;
    const since = interval?.since ?? (markedUse ? call.since : Math.min(rank, this.pass.journal.cursor));
    const gap = kind === 'children' ? Math.min(...this.#gaps.filter((order) => order > since)) : Infinity;
    const own = { since: Math.max(since, passed), rank: Math.min(rank, gap) };
    let isWorking: boolean | undefined;
    return [...this.#missing].filter((other) => {
      const overlaps = own.since < other.rank && other.since < own.rank;
      const precedes = other.rank < own.rank && other.rank > this.#position;
      isWorking ??= precedes ? this.pass.working > 0 : undefined;
      const canArrive = isWorking || (other.isMarked && interval?.isMarked);
      return (overlaps && (other.isMarked || interval)) || (precedes && canArrive);
    });
  }

  /** Returns the pending calls that weren't pending when the next result was first delivered. */
  displaced(missing: Interval[]): Set<Call> {
    const calls = [...this.pass.queue.pending].filter((each) => !each.outer && !each.isHeld && !each.promise.hasLost);
    const next = Math.min(...[...missing, ...calls].map(({ rank }) => rank));
    const isOutOfTurn = ({ since, rank, isLoose }: Interval) => isLoose || (since >= next && rank > next);
    return new Set(calls.filter(({ interval }) => !interval || isOutOfTurn(interval)));
  }

  /** The calls that are missing although the handler has every result that preceded them. */
  get due(): Interval[] {
    const { ahead } = this;
    const outstanding = [...ahead, ...this.#calls.filter(({ settledAt, isHeld }) => settledAt === 0 && !isHeld)];
    const next = Math.min(...outstanding.map(({ rank }) => rank));
    return ahead.filter(({ since, rank }) => since < next || rank === next);
  }

  /** Returns whether the handler has received all these results before it made another call, as with `Promise.all`. */
  wereJoined(intervals: Interval[]): boolean {
    const ranks = intervals.map(({ rank }) => rank);
    const [first, last] = [Math.min(...ranks), Math.max(...ranks)];
    const wereForked = intervals.every(({ since }) => since === intervals[0]?.since);
    const all = [...this.#byKey.values(), ...this.#missing];
    return wereForked && last < Infinity && !all.some(({ since }) => since >= first && since < last);
  }

  onDelivery(call: Call): void {
    const { queue, marks } = this.pass;
    if (call.outer !== undefined) {
      return;
    }
    this.#markPending();
    if (call.failure && !call.failure.stored && call.markedUse) {
      marks.add('retried', idOf(call));
    }
    this.received = Math.max(this.received, call.rank);
    if (!call.overtaken && !call.isAdded && !call.interval?.isLoose) {
      this.#position = call.rank;
      this.#positionAt = queue.settled;
    }
  }
}

function isEarly(entry: Entry): boolean {
  return entry.kind === 'event' && !isWait(entry);
}

function rankOf(entry: Entry, since: number): number {
  const { kind, done, order = Infinity, result } = entry;
  if (kind === 'event' && order <= since) {
    return since + order * EARLY_EVENT_OFFSET;
  }
  return done ? ((kind === 'failure' ? Object(result).ranks?.[0] : undefined) ?? order) : Infinity;
}

/** Returns the highest order among the earlier entries that had ended when a wait began. */
function receivedAtStart(steps: Api.Step[], index: number): number {
  const { started_at, order: own = Infinity } = steps[index] as Api.Step;
  let since = 0;
  for (const entry of steps.slice(0, index).reverse()) {
    const { order = 0, ended_at = '' } = entry;
    if (order > since && order < own && (!isWait(entry) || Date.parse(ended_at) <= Date.parse(started_at))) {
      since = order;
    }
  }
  return since;
}
