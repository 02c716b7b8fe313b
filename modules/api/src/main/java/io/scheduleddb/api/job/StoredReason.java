package io.scheduleddb.api.job;

import org.jspecify.annotations.Nullable;

/// The reasons of outcomes and job states on which a decision depends.
///
/// The log and the store hold a reason as the sentence that users read. This is the only class that
/// interprets those sentences. Released logs and stores contain them, so none may change.
public enum StoredReason {
  /// An execution was missed, because it was due during a pause.
  DUE_DURING_PAUSE("the job was paused", Match.WHOLE),

  /// A pause skipped an execution that hadn't started. What it was waiting for may follow.
  PAUSED_WHILE_WAITING("the job was paused while it waited", Match.PREFIX),

  /// The job's `fire_last` dropped a time that a pause had held.
  SUPERSEDED_IN_PAUSE("the job was paused, and a later time took its place", Match.WHOLE),
  /// A time that a pause had held was dropped, because a trigger has done its work.
  TRIGGERED_INSTEAD("the job was paused, and a trigger took its place", Match.WHOLE),
  /// An execution was skipped, because its time was excluded after it was scheduled. The exclusion
  /// follows.
  EXCLUDED("excluded by ", Match.PREFIX),

  /// An execution was missed although there was no outage.
  OVERLOAD(
      "it couldn't start in time, because the cluster was overloaded or a limit delayed it",
      Match.WHOLE),

  /// An execution failed, because the next scheduled time ended its retries.
  RETRIES_ENDED("not retried, because the next execution was due", Match.WHOLE),

  /// An execution completed, because its job had no target to call. See [#ofSkip].
  NO_TARGET("", Match.NEVER),

  /// A job was created as a declaration marker.
  ALREADY_ENDED("its schedule had ended before it was created", Match.WHOLE),

  /// The leader paused a job, because it can't compute its next time. The zone's name follows.
  UNKNOWN_ZONE("the leader's time zone data does not include ", Match.PREFIX),

  /// Any other sentence, such as a user's own, or none.
  OTHER("", Match.NEVER);

  private enum Match {
    WHOLE,
    PREFIX,
    NEVER
  }

  private final String text;
  private final Match match;

  StoredReason(String text, Match match) {
    this.text = text;
    this.match = match;
  }

  /// Parses the reason of an outcome or of a job's state.
  public static StoredReason of(@Nullable String sentence) {
    if (sentence != null) {
      for (StoredReason reason : values()) {
        if (reason.matches(sentence)) {
          return reason;
        }
      }
    }
    return OTHER;
  }

  /// Parses the reason of a command that ends an execution without an attempt. [#NO_TARGET] is
  /// stored as a completion without a sentence. A command that repeats a recorded completion always
  /// has one, which may be empty.
  public static StoredReason ofSkip(Outcome outcome, @Nullable String sentence) {
    return outcome == Outcome.COMPLETED && sentence == null ? NO_TARGET : of(sentence);
  }

  /// Returns the sentence to store, or its beginning if details follow.
  public String text() {
    return text;
  }

  /// Returns whether a pause kept the execution from running.
  public boolean isPause() {
    return this == DUE_DURING_PAUSE
        || this == PAUSED_WHILE_WAITING
        || this == SUPERSEDED_IN_PAUSE
        || this == TRIGGERED_INSTEAD;
  }

  /// Returns whether a user has asked for the execution not to run.
  public boolean isIntended() {
    return this == EXCLUDED || (isPause() && this != SUPERSEDED_IN_PAUSE);
  }

  private boolean matches(String sentence) {
    return switch (match) {
      case WHOLE -> sentence.equals(text);
      case PREFIX -> sentence.startsWith(text);
      case NEVER -> false;
    };
  }
}
