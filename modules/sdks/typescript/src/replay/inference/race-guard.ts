// Frozen: see README.md in this folder.

import { idOf, NO_KEY } from '../marks.js';
import { type Call, describe, firstOf, follows, type Interval, isWorkingAfter } from '../pending-call.js';
import type { RaceEnd } from './branches.js';
import type { CheckedPass } from './missing-calls.js';

interface Win extends RaceEnd {
  /** The key of its mark, if a result has caused it and it can be confirmed. */
  key?: string;
  /** The last result in the branch of the recorded winner, if that branch has thrown or is stuck. */
  replaced?: Call | undefined;
}

/**
 * Keeps the winners of races. A win is confirmed by its mark, or once the handler has repeated everything that earlier
 * passes did. Until then, no new work starts. If the branch of a recorded winner has got its result, and then
 * throws or outlasts the period, no other win is confirmed, and the attempt fails.
 */
export class RaceGuard {
  /** The wins of earlier passes that this one hasn't repeated, by key. */
  readonly #expected = new Map<string, { interval: Interval; origin?: string; first?: string; branch: number }>();
  #unconfirmed: Win[] = [];
  /** The new calls, which haven't started, and those whose results are deferred. */
  readonly #held = new Map<Call, () => void>();
  /** The IDs of the results to defer, each with the key of its rival if that is known. */
  readonly #deferrals = new Map<string | undefined, string | undefined>();

  constructor(private readonly pass: CheckedPass) {
    const { marks, order } = pass;
    const idIn = (key: string) => key.slice(0, key.indexOf('/'));
    for (const key of marks.keys('won')) {
      const [kind, origin, first, branch] = marks.get('won', key) ?? [];
      const interval = order.find(idIn(key));
      if (interval && interval.entry?.kind === kind && !interval.isVoid) {
        this.#expected.set(key, { interval, origin, first, branch: Number(branch) });
      }
    }
    for (const key of marks.keys('deferred').filter((each) => !marks.get('won', each))) {
      this.#deferrals.set(idIn(key), marks.get('deferred', key)?.[0]);
    }
  }

  get isConfirmed(): boolean {
    return this.#unconfirmed.length === 0;
  }

  /** The calls of this pass whose results should still win a race. */
  get rivals(): Call[] {
    return [...this.#expected.values()].flatMap(({ interval }) => interval.call ?? []);
  }

  onRaceEnd(end: RaceEnd): void {
    const { marks, suspension } = this.pass;
    const { winner, origin } = end;
    if (suspension) {
      return;
    }
    const thrown = end.failed.find((last) => this.#shouldWin(last, origin));
    const replaced = thrown ?? this.#stuckRival(end);
    const hasExpired = replaced && winner && winner !== origin && this.pass.missing.revokeExpiry(replaced, winner);
    if (thrown || hasExpired) {
      this.#unconfirmed.push({ ...end, replaced });
      return;
    }
    if (!end.hasLoser) {
      return;
    }
    if (!winner || winner === origin) {
      // A read can have a race of its own, as for a timeout, inside the one that a result should win.
      if (this.rivals.some((call) => follows(call, origin)) && this.pass.host.branches.waiting.length === 0) {
        this.#unconfirmed.push(end);
      }
      return;
    }
    const win = { ...end, key: `${idOf(winner)}/${++winner.wins}` };
    if (this.#expected.delete(win.key) || this.#expected.delete(this.#earlierKeyOf(winner, end))) {
      // A join inside the winning branch, such as `allSettled`, has replaced no winner.
      this.#unconfirmed = this.#unconfirmed.filter(
        (each) => each.hasLoser || !each.replaced || this.#shouldWin(each.replaced, each.origin),
      );
      return;
    }
    // A step that is itself a member of a race, as with a deadline, has a mark if it has lost.
    const isDirect = winner.kind === 'step' && winner.wins === 1 && winner.promise.isCombined;
    if ((isDirect && !marks.get('free', idOf(winner))) || marks.get('deferred', win.key)) {
      // A deferred result that still beats the former winner can't be repaired, so its win gets no key.
      const hasRival = !isDirect && this.#expected.get(this.#rivalAt(origin))?.interval.call;
      hasRival ? this.#unconfirmed.push({ ...end, replaced }) : this.#confirm(win);
      return;
    }
    this.#unconfirmed.push(win);
    const overtaken = winner.failure && !winner.failure.stored ? undefined : winner.overtaken;
    if (overtaken?.length && this.#preventOvertaking(win, winner)) {
      this.pass.repeat(winner);
    }
  }

  /** Returns whether the next pass will keep the order. Behind a limiter, it can only wait for a known winner. */
  #preventOvertaking({ key, origin }: Win, winner: Call): boolean {
    const { marks, order } = this.pass;
    const mayBeRival = ({ id }: Interval) => !order.isLimited || !marks.get('queued', id);
    const rival = order.isLimited ? this.#rivalAt(origin) : '';
    return rival
      ? marks.add('deferred', key, rival)
      : Boolean(winner.overtaken?.some(mayBeRival)) && marks.add('ordered', idOf(winner));
  }

  /** Returns whether the branch of this result has a recorded win that this pass hasn't repeated. */
  #shouldWin(last: Call, origin: Call | undefined): boolean {
    const id = this.#expected.size > 0 && idOf(firstOf(last, origin));
    return [...this.#expected.values()].some(({ interval, first }) => interval.call === last || first === id);
  }

  /** Finds the result after which a branch that should have won this race is still working. */
  #stuckRival({ origin, winner, hasLoser }: RaceEnd): Call | undefined {
    const resumed = hasLoser && this.#expected.size > 0 ? this.pass.order.resumed : [];
    const isInRace = (call: Call) => firstOf(call, origin).cause === origin;
    return resumed.find((call) => call !== winner && isInRace(call) && this.#shouldWin(call, origin));
  }

  #rivalAt(origin: Call | undefined): string {
    const id = origin ? idOf(origin) : NO_KEY;
    // Nested races share their origin, and the outermost ends last.
    const wins = [...this.#expected].filter(([key, win]) => win.origin === id && this.#canWin(key));
    return wins.sort(([, a], [, b]) => b.interval.rank - a.interval.rank)[0]?.[0] ?? '';
  }

  #canWin(key = ''): boolean {
    const win = this.#expected.get(key);
    return win !== undefined && !this.pass.marks.get('queued', win.first);
  }

  /** Finds a win of the same branch, which ends with another result if it joins several, or has an added step. */
  #earlierKeyOf(winner: Call, { origin, branch }: RaceEnd): string {
    for (const [key, expected] of this.#expected) {
      const call = expected.branch === branch ? expected.interval.call : undefined;
      // A result from before this race has won another one, whose end this pass may not have observed.
      const isInRace = call !== undefined && call.settledAt > (origin?.settledAt ?? 0);
      if (isInRace && (follows(winner, call) || (!winner.overtaken && this.#mayHaveJoined(call, winner)))) {
        return key;
      }
    }
    return '';
  }

  /** Returns whether the branch of a result has ended. If it has thrown, its combinator must have led to the winner. */
  #mayHaveJoined(last: Call, winner: Call): boolean {
    const isJoin = (end: Win) => end.failed.includes(last) && (end.winner === winner || follows(winner, end.winner));
    return last.hasFailedBranch ? this.#unconfirmed.some(isJoin) : !isWorkingAfter(last);
  }

  #confirm({ key, origin, winner, branch }: Win): void {
    if (key && winner) {
      const kind = winner.failure ? 'failure' : winner.kind;
      this.pass.marks.add('won', key, kind, origin ? idOf(origin) : NO_KEY, idOf(firstOf(winner, origin)), branch);
    }
  }

  /** Starts a call, unless it may follow from an unconfirmed win, or would cause one. */
  admit(call: Call, start: () => void): void {
    this.#onStoredWinner(call);
    this.update();
    call.isHeld = call.isNew ? !this.isConfirmed : this.#deferrals.has(call.interval?.id);
    call.isHeld ? this.#held.set(call, start) : start();
  }

  /** A timer may take over a race that is followed by a step with a value, because that can be the former winner. */
  #onStoredWinner({ kind, interval, cause }: Call): void {
    const end = this.#unconfirmed.find(({ key, winner, replaced }) => !key && !replaced && winner === cause);
    if (end && interval && kind === 'step' && (!interval.entry || interval.entry.result != null)) {
      this.#expected.forEach((win, key) => win.interval.rank <= interval.since && this.#expected.delete(key));
    }
  }

  /** Releases the calls once the replay has finished, and returns whether any is still held. */
  update(): boolean {
    const { order } = this.pass;
    for (const call of this.pass.isOver ? [] : this.#held.keys()) {
      const rival = this.#deferrals.get(call.interval?.id);
      if (rival && !this.#expected.has(rival)) {
        this.#release(call);
      }
    }
    // Calls behind a limiter can't be repeated without new work.
    const remaining = () => (order.isLimited ? this.rivals.length : this.#expected.size + order.ahead.length);
    if (this.#unconfirmed.length + this.#held.size > 0 && !this.pass.isOver && remaining() === 0) {
      this.#accept();
    }
    return this.#held.size > 0 && !this.pass.isOver;
  }

  #accept(): void {
    this.#unconfirmed.splice(0).forEach((win) => this.#confirm(win));
    this.#held.forEach((_, call) => this.#canWin(this.#deferrals.get(call.interval?.id)) || this.#release(call));
  }

  #release(call: Call): void {
    const start = this.#held.get(call);
    call.isHeld = false;
    this.#held.delete(call);
    start?.();
  }

  /** Handles a replay that can't continue while calls are held. */
  onStall(): void {
    const calls = [...this.#held.keys()];
    const call = calls.find(({ isNew }) => isNew) ?? calls.sort((a, b) => a.rank - b.rank)[0];
    const isLost = call?.isNew && this.#unconfirmed.some(({ replaced, winner }) => replaced && follows(call, winner));
    if (call && (isLost || this.pass.missing.hasWaitedForBranches(call))) {
      call.isNew ? this.verify(describe(call)) : this.#release(call);
      this.pass.queue.schedule();
    }
  }

  /** Keeps a handler from doing new work or ending its execution after an unconfirmed win. */
  verify(description: string): void {
    this.update();
    const wins = this.pass.isOver ? [] : this.#unconfirmed;
    const win = wins.find(({ replaced }) => replaced) ?? wins[0];
    if (win?.replaced) {
      const winner = win.winner && win.winner !== win.origin ? describe(win.winner) : 'a branch without a call';
      const message =
        `the handler reached ${description} after ${winner} won a race that the branch of ${describe(win.replaced)} ` +
        "had won before; work outside steps in the earlier winner's branch failed or took too long";
      this.pass.reject(message, false);
    } else if (win && !win.key) {
      this.pass.reject(`the handler ${this.pass.missing.describeDetour(description, this.pass.order.ahead)}`, false);
    } else if (win && this.pass.marks.add('deferred', win.key)) {
      this.pass.repeat();
    } else if (win) {
      this.#accept();
    }
  }
}
