package io.scheduleddb.consensus.leadership;

import io.scheduleddb.api.log.StateMachine;
import java.util.concurrent.atomic.AtomicLong;

/// Notifies the state machine of leadership changes, so that it never considers itself the leader
/// for longer than Ratis does.
///
/// An election win is reported on the applier thread, after all entries of earlier terms have been
/// applied. A loss of leadership is reported immediately on any thread, even while the win is still
/// being reported. A lock keeps the notifications in order; the state machine handles them quickly,
/// so the lock is held only briefly.
public final class Leadership {
  /// The term value that means that this node isn't the leader.
  public static final long NONE = -1;

  private final StateMachine stateMachine;
  private final AtomicLong wonTerm = new AtomicLong(NONE);
  private volatile long notifiedTerm = NONE;
  private volatile Runnable onWin = () -> {};

  public Leadership(StateMachine stateMachine) {
    this.stateMachine = stateMachine;
  }

  /// Records that this node was elected in `term`. [#tell] follows once earlier entries are
  /// applied.
  public void win(long term) {
    wonTerm.set(term);
    onWin.run();
  }

  /// Notifies the state machine that it leads in `term`, unless leadership was lost meanwhile.
  public void tell(long term) {
    synchronized (this) {
      if (wonTerm.get() != term) {
        return;
      }
      stateMachine.leading(term);
      notifiedTerm = term;
      if (wonTerm.get() != term) {
        notifiedTerm = NONE;
        stateMachine.following();
      }
    }
  }

  /// Sets the action to run when this node is elected. It must not block.
  public void onWin(Runnable action) {
    onWin = action;
  }

  /// Records the loss of leadership. Doesn't notify the state machine if a later win has already
  /// been reported, because that supersedes the loss.
  public void lose() {
    wonTerm.set(NONE);
    synchronized (this) {
      if (notifiedTerm == NONE || notifiedTerm != wonTerm.get()) {
        notifiedTerm = NONE;
        stateMachine.following();
      }
    }
  }

  /// Returns the term in which this node leads, or [#NONE].
  public long term() {
    return wonTerm.get();
  }

  /// Returns whether this node is the leader and has applied all entries of earlier terms.
  public boolean leads() {
    long term = notifiedTerm;
    return term != NONE && wonTerm.get() == term;
  }
}
