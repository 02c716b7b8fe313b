/**
 * Replays the steps and waits of resumable jobs. Not part of the API.
 *
 * <p>{@link HandlerPass} is the entry point. All mutable state of a pass is guarded by the lock of
 * its {@link PassState}, which is never held during a request or the work of a step. Nothing
 * outlives a pass except what the server stores.
 *
 * <p><b>The inference of branches is frozen.</b> Its files say so in their first line. It can't be
 * exact, because threads don't show what decides a race, and each further rule has broken handlers
 * that were correct. Released programs depend on every part, so delete nothing. Add nothing either:
 * answer a wrong race with {@code waitForAny} ({@link Choices}), and a wrongly handled error with
 * {@code tryStep} ({@link Tries}), which store their decisions. The inference and the pass use each
 * other's state under one lock, so they share this package.
 *
 * <p>A sequential handler gets each result at once. The inference keeps a concurrent one on one
 * path:
 *
 * <ol>
 *   <li>Results are delivered one at a time, in their stored order. Each is withheld, for at most
 *       the period, while a call that an earlier pass made before it is missing ({@link
 *       CallHistory}).
 *   <li>A withheld call may hold a permit that the missing one needs. If it is new or has arrived
 *       before its turn ({@link CallOrder}), or if there is no room for more calls ({@link
 *       BranchLimit}), it continues after a grace period, once no added step or branch is at work.
 *       Only a suspension can show that there is no room, so a stalled pass tries one.
 *   <li>Delivering a result has no effect, but new work has. If the handler leaves its stored path
 *       after a possible race, the pass is repeated with each possible winner before that work
 *       starts ({@link RaceTrials}). If a loser has won, the attempt fails instead. If stored calls
 *       are never reached, the worker warns.
 *   <li>A branch that is at work after its result delays later results and the suspension ({@link
 *       BusyBranches}). A call after the suspension, or the end of a blocked branch, wakes the
 *       execution ({@link LateCalls}).
 * </ol>
 */
package io.scheduleddb.client.replay;
