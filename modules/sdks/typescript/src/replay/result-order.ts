import type * as Api from '../api/schemas.js';
import type { CallQueue } from './call-queue.js';
import { idOf, type Marks } from './marks.js';
import type { Call, Interval } from './pending-call.js';
import type { StepHost } from './step-host.js';
import { type Entry, isWait, keyOf, type StepJournal } from './step-journal.js';

/** Places early events directly after a rank, and before any failure. */
const EARLY_EVENT_OFFSET = 2 ** -24;
/** An added step takes this part of the room before the next rank, so that others fit before and after it. */
const ADDED_STEP_SHARE = 1 / 32;

export interface PassState {
  journal: StepJournal;
  queue: CallQueue;
  marks: Marks;
}

/**
 * Knows the order in which the handler first made its calls and received their results. Two calls overlap if each was
 * made before the other's result. A result must wait for every call that overlaps it, because the handler could otherwise
 * take another path. Sequential calls never overlap, so a deployment can remove and reorder them.
 */
export class ResultOrder {
  /** The highest rank that the handler has received. */
  received = 0;
  /** The highest rank on which an earlier pass has acted. */
  readonly receivedBefore: number;
  /** By key, or by ID for a call that has no entry. */
  readonly intervals = new Map<string, Interval>();
  readonly #host: StepHost;
  readonly #pass: PassState;
  readonly #unclaimed = new Set<Interval>();
  /** The calls that this pass has marked, or found marked. */
  readonly #concurrent = new Map<string, Call>();
  /** The former orders of the groups that a redelivery has reopened. */
  readonly #gaps: number[];
  #lastRank = 0;
  #checkedAt = 0;
  #freeFrom = Infinity;

  constructor(host: StepHost, pass: PassState) {
    this.#host = host;
    this.#pass = pass;
    const { marks, journal } = pass;
    const steps = (journal.isOrdered && host.lease.steps) || [];
    const marked = new Set(marks.ids('concurrent'));
    const nested = new Set(steps.flatMap(({ name }) => journal.notes.inside(name)));
    const add = (key: string, interval: Interval, id: string, holds: boolean) => {
      this.intervals.set(key, interval);
      interval.expiredFor = marks.get('expired', id)?.[0];
      if (holds && !marks.get('free', id) && !this.hasExpired(id)) {
        this.#unclaimed.add(interval);
      }
    };
    for (const [index, entry] of steps.entries()) {
      const id = host.lease.marks?.length ? idOf(entry) : '';
      const since = marks.number('concurrent', id);
      const isMarked = marked.delete(id);
      if (!journal.notes.read(entry) && (isMarked || !isEarly(entry))) {
        const rank = marks.number('ranked', id) ?? rankOf(entry, since ?? 0);
        const interval = { entry, rank, since: since ?? (isWait(entry) ? receivedAtStart(steps, index) : rank) };
        const holds = !nested.has(entry.name) && !journal.notes.isRetried(entry);
        add(keyOf(entry.name, entry.use), { id: isMarked ? id : undefined, ...interval }, id, holds);
      }
    }
    marked.forEach((id) => add(id, { id, since: marks.number('concurrent', id) ?? 0, rank: Infinity }, id, true));
    const orders = new Set(steps.map(({ order = 0 }) => order)).add(0);
    this.#gaps = [...orders].map((order) => order + 1).filter((next) => !orders.has(next) && next <= journal.cursor);
    this.receivedBefore = Math.max(0, ...[...this.intervals.values()].map(({ since }) => since));
  }

  hasExpired(id: string): boolean {
    return (this.#pass.marks.number('expired', id) ?? -1) > (this.#pass.marks.number('back', id) ?? -1);
  }

  /** The calls of earlier passes that the handler has neither made nor skipped. */
  get ahead(): Interval[] {
    return [...this.#unclaimed].filter(({ rank }) => rank > this.received);
  }

  isUnclaimed(interval: Interval): boolean {
    return this.#unclaimed.has(interval);
  }

  /** Records that the handler has made a call. */
  claim(call: Call): void {
    const { marks, journal } = this.#pass;
    const id = this.#host.lease.marks?.length ? idOf(call) : '';
    call.interval = this.intervals.get(keyOf(call.name, call.use)) ?? this.intervals.get(id);
    this.#unclaimed.delete(call.interval as Interval);
    if (call.kind === 'step' && call.outer === undefined && journal.isOrdered) {
      const isUnplaced = marks.get('added', id) !== undefined && !marks.get('ranked', id);
      call.isAdded = call.interval ? isUnplaced : !journal.find(call.name, call.use) && this.#isReplaying(call);
    }
  }

  /** Returns whether concurrent calls of an earlier pass are still ahead of the handler. */
  #isReplaying(call: Call): boolean {
    if (this.#unclaimed.size === 0 && this.#lastRank >= this.receivedBefore) {
      return false;
    }
    const pending = [...this.#pass.queue.pending].flatMap(({ interval }) => interval ?? []);
    const ahead = [...this.#unclaimed, ...pending.filter(({ rank }) => rank <= this.receivedBefore)];
    return ahead.some(
      (each) =>
        each !== call.interval && each.rank > this.#lastRank && (each.rank === Infinity || this.isConcurrent(each)),
    );
  }

  isConcurrent(one: Interval): boolean {
    return one.id !== undefined || [...this.intervals.values()].some((other) => other !== one && overlap(one, other));
  }

  /** Marks the pending calls if they are concurrent. */
  markPending(): void {
    const { pending } = this.#pass.queue;
    let calls = 0;
    for (const { outer } of pending) {
      calls += Number(outer === undefined);
    }
    const isConcurrent = calls > 1 || this.#host.branches.count > 1;
    for (const call of pending) {
      if (call.outer === undefined && (isConcurrent || call.isAdded || call.markedUse)) {
        this.mark(call);
      }
    }
  }

  /** Brings the marks up to date for a report. Only a delivery can have ended a race. */
  markForReport(): void {
    const { queue, marks } = this.#pass;
    this.markPending();
    for (const call of this.#checkedAt < queue.settled ? queue.pending : []) {
      if (call.markedUse && !call.hasLost && !call.failure && call.promise.hasLost) {
        call.hasLost = true;
        marks.add('free', idOf(call));
      }
    }
    this.#checkedAt = queue.settled;
  }

  mark(call: Call): void {
    if (call.markedUse !== call.use && call.kind !== 'snooze' && !call.isHeld) {
      const [{ marks }, id] = [this.#pass, idOf(call)];
      call.markedUse = call.use;
      this.#concurrent.set(id, call);
      marks.add('concurrent', id, call.interval && call.interval.rank <= call.since ? call.interval.since : call.since);
      if (call.isAdded) {
        marks.add('added', id);
      }
      const { interval } = call;
      if (call.kind === 'step' && interval && (interval.id ? !interval.entry : call.since < interval.rank - 1)) {
        marks.add('unordered', id);
      }
      if (call.madeAt >= this.#freeFrom) {
        marks.add('free', id);
      }
    }
  }

  /** Returns whether a call may follow from the outcome of a race, which only its mark would preserve. */
  mustFlush({ turn, outer, isAdded, hasPassed }: Call): boolean {
    const { queue, marks } = this.#pass;
    const [oldest] = queue.pending;
    const hasRival =
      isAdded || hasPassed || (oldest && oldest.turn < turn) || (queue.settled > 0 && this.#host.branches.count > 1);
    return outer === undefined && marks.isSupported && hasRival;
  }

  /** Records that the calls after a failure may never be made again, because its step will be retried. */
  releaseAfter({ rejection, outer }: Call): void {
    if (outer === undefined && rejection && rejection.at < this.#freeFrom) {
      this.#freeFrom = rejection.at;
      this.#concurrent.forEach(({ madeAt }, id) => madeAt >= rejection.at && this.#pass.marks.add('free', id));
    }
  }

  /** Stops waiting for a call, and returns its ID. */
  release(interval: Interval): string {
    this.#unclaimed.delete(interval);
    return interval.id ?? idOf(interval.entry as Entry);
  }

  /** Returns the position of a call's result, or infinity if it has none. */
  rankOf({ name, use, kind, failure, interval, since, isHeld }: Call): number {
    if (isHeld) {
      return Infinity;
    }
    const entry = this.#pass.journal.find(name, use);
    if (failure || !entry?.done || entry.kind !== kind) {
      return failure?.rank ?? Infinity;
    }
    return interval?.entry?.done ? interval.rank : rankOf(entry, interval?.since ?? since);
  }

  /** Returns false for the common cases in which nothing can hold a result back. */
  mayWithhold(call: Call): boolean {
    const entry = call.interval?.entry;
    const isAhead = () =>
      ((this.#host.lease.marks?.length || this.#host.branches.count > 1) && this.unclaimedBefore(call).length) ||
      this.missingFor(call).length;
    return Boolean((entry && isWait(entry)) || (this.#unclaimed.size > 0 && isAhead()));
  }

  /** Returns the calls that must be made before this one gets its result, or without one, is suspended. */
  missingFor(call: Call): Interval[] {
    const { interval, kind, markedUse, passed } = call;
    const rank = this.rankOf(call);
    const since = interval?.since ?? (markedUse ? call.since : Math.min(rank, this.#pass.journal.cursor));
    // The calls that an added step precedes seem to overlap it.
    const isPlaced = interval?.id && this.#pass.marks.get('added', interval.id);
    const gap = (kind === 'children' && Math.min(...this.#gaps.filter((order) => order > since))) || Infinity;
    const own = { since: Math.max(since, passed), rank: Math.min(rank, gap) };
    const missing: Interval[] = [];
    for (const other of this.#unclaimed) {
      // Both calls are marked if they were concurrent, unless an older release made them.
      if (overlap(own, other) && (other.id || (interval && !interval.id))) {
        const follows = other.rank > rank && (isPlaced || (other.expiredFor && other.expiredFor === idOf(call)));
        missing.push(...(follows ? [] : [other]));
      }
    }
    return missing;
  }

  /** Returns whether the handler has received all these results before it made another call, as with `Promise.all`. */
  wereJoined(intervals: Interval[]): boolean {
    const ranks = intervals.map(({ rank }) => rank);
    const [first, last] = [Math.min(...ranks), Math.max(...ranks)];
    return last < Infinity && ![...this.intervals.values()].some(({ since }) => since >= first && since < last);
  }

  /** Returns the calls with an earlier result that haven't been made. */
  unclaimedBefore(call: Call): Interval[] {
    const rank = this.rankOf(call);
    return [...this.#unclaimed].filter((each) => each.rank < rank && each.rank > this.#lastRank);
  }

  onDelivery(call: Call): void {
    if (call.outer !== undefined) {
      return;
    }
    this.markPending();
    let rank = this.rankOf(call);
    if (call.isAdded && !call.failure?.stored) {
      const previous = Math.max(this.#lastRank, call.cause.call?.hasOvertaken ? this.rankOf(call.cause.call) : 0);
      const distances = [...this.intervals.values()].map((each) => each.rank - previous);
      const room = Math.min(EARLY_EVENT_OFFSET, ...distances.filter((distance) => distance > 0));
      rank = this.#isReplaying(call) ? previous + room * ADDED_STEP_SHARE : rank;
      call.failure ? Object.assign(call.failure, { rank }) : this.#pass.marks.add('ranked', idOf(call), rank);
    }
    this.received = Math.max(this.received, rank);
    if (call.hasOvertaken) {
      return;
    }
    this.#lastRank = rank;
    for (const other of this.#unclaimed.size > 0 ? this.#pass.queue.pending : []) {
      other.passed = Math.max(other.passed, rank);
    }
  }
}

function overlap(one: Interval, other: Interval): boolean {
  return one.since < other.rank && other.since < one.rank;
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
  for (let at = index - 1; at >= 0; at--) {
    const entry = steps[at] as Api.Step;
    const { order = 0, ended_at = '' } = entry;
    if (order > since && order < own && (!isWait(entry) || Date.parse(ended_at) <= Date.parse(started_at))) {
      since = order;
    }
  }
  return since;
}
