package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.step.StepLimits;
import java.util.List;

/// How many bytes accepted work may add to the store until the leader measures the [Headroom]
/// again. It is replicated, so that every node applies the limits of the fullest voter. Each charge
/// reduces all three amounts, and one is allowed while its own amount is positive.
///
/// @param startBytes for the outcome of any attempt
/// @param stepBytes for large steps and new children; negative once they have used more
/// @param resumeBytes for small steps, and the outcomes of resumed executions and of children
public record WriteBudget(Stage stage, long startBytes, long stepBytes, long resumeBytes) {
  public static final WriteBudget UNLIMITED = new WriteBudget(Stage.UNLIMITED, 0, 0, 0);

  static final ProtoEnums<Stage> STAGES =
      new ProtoEnums<>(List.of(Stage.UNLIMITED, Stage.LIMITED, Stage.LOW, Stage.HELD));

  /// How scarce space is.
  public enum Stage {
    UNLIMITED,
    /// A voter has reached its storage limit.
    LIMITED,
    /// Optional output is dropped.
    LOW,
    /// In addition, most attempts are held.
    HELD
  }

  public boolean isLimited() {
    return stage != Stage.UNLIMITED;
  }

  public boolean isLow() {
    return stage == Stage.LOW || stage == Stage.HELD;
  }

  public boolean isHeld() {
    return stage == Stage.HELD;
  }

  /// Returns whether an attempt may start.
  ///
  /// @param isPreferred whether its execution has steps or is a child
  public boolean allowsStart(boolean isPreferred) {
    return !isLimited() || (isPreferred ? resumeBytes : startBytes) > 0;
  }

  /// Returns whether an execution that has `storedBytes` of steps may add a large one.
  ///
  /// Its credit grows faster than its steps, so the execution that has stored the most can finish
  /// and free them. The credit is steep at first, to outweigh errors of measurement. It ends at 1
  /// MiB of budget, which stands for 4 MiB of disk: the least that a [Headroom] keeps for resuming.
  public boolean allowsLargeStep(long storedBytes) {
    long credit = (long) Math.sqrt((double) storedBytes * StepLimits.MAX_TOTAL_VALUE_BYTES);
    return !isLimited() || (resumeBytes > 0 && stepBytes + credit > 0);
  }

  public WriteBudget minus(long bytes) {
    return isLimited()
        ? new WriteBudget(stage, startBytes - bytes, stepBytes - bytes, resumeBytes - bytes)
        : this;
  }
}
