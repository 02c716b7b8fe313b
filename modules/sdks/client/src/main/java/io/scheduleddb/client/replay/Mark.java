package io.scheduleddb.client.replay;

import java.util.Locale;

/**
 * What a pass records for later ones. A mark is {@code j:}, the name in lowercase, and words that
 * are separated by spaces, as in {@code j:branch 3fa4c2d19b07 4}. Other marks are ignored.
 *
 * <p>ID and NEXT are values of {@link StepId#markId}. SINCE is the highest order that the handler
 * had received when it first made the call.
 */
enum Mark {
  /** ID SINCE: a call of the handler's own thread, alongside or directly after a branch. */
  HANDLER,
  /** ID SINCE: a call on another thread. */
  BRANCH,
  /** ID SINCE: the same, if that thread may have been waiting for another branch's result. */
  FOLLOWER,
  /** ID: the call was new while calls of earlier passes were missing. */
  ADDED,
  /** ID: the call withholds nothing, because it is nested, cancelled or after a revoked failure. */
  FREE,
  /** ID: the wait was cancelled, so its result is withheld until that happens again. */
  CANCELLED,
  /** ORDER COUNT: this many branches were pending at a suspension. */
  WIDTH,
  /** ID COUNT: the call was pending or awaited when this many branches twice kept another out. */
  FULL,
  /** ID: the call was withheld, and no other came after it was unwound. */
  UNLIMITED,
  /** ID ID: the period ran out for the first call, and the second, if any, was withheld. */
  EXPIRED,
  /** ID: an expired call withholds results again, because it has arrived or a loser has won. */
  RETURNED,
  /** ID: the same, if new work had started in between. */
  DIVERGED,
  /** NEXT ID: the handler's call NEXT may follow a race that the result ID has won. */
  RIVAL,
  /** NEXT: the handler has continued before the branches of all rivals had ended. */
  RACED,
  /** NEXT TRIAL ORDER: a trial of that race has left the stored path at this order. */
  TRIED,
  /** ID: no trial withholds this added step, because the handler didn't continue without it. */
  NEEDED,
  /** NEXT: the handler waits for several of the rivals, so they aren't in a race. */
  JOINED,
  /** ORDER CALLS LATENESS GRACE: a call followed the suspension at this place. In milliseconds. */
  LATE,
  /** A branch has stayed blocked after its wait, so results no longer wait for blocked ones. */
  DEPENDENT,
  /** A branch has worked for the whole period, so the pass doesn't wait for busy branches. */
  ENDLESS,
  /** ID: the wait belongs to a {@code waitForAny}, so no pass repeats it as a call of its own. */
  OPEN;

  static final String SDK_PREFIX = "j:";

  final String prefix = SDK_PREFIX + name().toLowerCase(Locale.ROOT) + " ";
}
