package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.SettingsCheck;
import io.scheduleddb.consensus.leadership.Leadership;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Makes the leader's part of a [SettingsCheck]. Only the thread `proposer` uses it.
///
/// A change that was acknowledged before a request began is in an earlier entry than the request's
/// command, so changes in the same entry don't count. A new leader doesn't know which of its
/// predecessors' entries changed settings, and assumes that the last one did. A deposed leader may
/// pass a command wrongly, but can't commit it.
public final class SettingsFence {
  private final LongSupplier lastLogIndex;
  private long term = Leadership.NONE;
  private boolean hasNewChange;

  /// No entry after this index changes settings, apart from the one that is being collected.
  private long changedAt;

  /// @param lastLogIndex supplies the index of the last appended entry, committed or not
  public SettingsFence(LongSupplier lastLogIndex) {
    this.lastLogIndex = lastLogIndex;
  }

  /// Begins an entry of `entryTerm`. All earlier entries must have been appended.
  void beginEntry(long entryTerm) {
    if (entryTerm != Leadership.NONE && (hasNewChange || entryTerm != term)) {
      changedAt = lastLogIndex.getAsLong();
      hasNewChange = false;
    }
    term = entryTerm;
  }

  /// Records a command of the current entry.
  void added(Command command) {
    hasNewChange |= SettingsCheck.changesSettings(command);
  }

  /// Returns why the command must not be logged, or null if it may be.
  @Nullable Problem rejectionReason(Command command) {
    Long index = command instanceof Envelope envelope ? envelope.settingsIndex() : null;
    return index == null || index >= changedAt
        ? null
        : Problem.of(Problem.Kind.CONFLICT, "settings may have changed after log index " + index);
  }
}
