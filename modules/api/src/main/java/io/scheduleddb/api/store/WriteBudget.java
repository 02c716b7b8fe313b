package io.scheduleddb.api.store;

/// How many bytes accepted work may add to the store until the leader measures the [Headroom]
/// again. It is replicated, so that every node applies the limits of the fullest voter. Each charge
/// reduces all three amounts, and one is allowed while its own amount is positive.
///
/// @param startBytes for the outcome of any attempt
/// @param stepBytes for large steps and new children
/// @param resumeBytes for small steps, and the outcomes of resumed executions and of children
public record WriteBudget(Stage stage, long startBytes, long stepBytes, long resumeBytes) {
  public static final WriteBudget UNLIMITED = new WriteBudget(Stage.UNLIMITED, 0, 0, 0);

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

  public WriteBudget minus(long bytes) {
    return isLimited()
        ? new WriteBudget(stage, startBytes - bytes, stepBytes - bytes, resumeBytes - bytes)
        : this;
  }
}
