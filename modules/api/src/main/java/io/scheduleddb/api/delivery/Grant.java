package io.scheduleddb.api.delivery;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The right to deliver the entries of a slot. It is logged before any of them is delivered.
///
/// @param epoch the Raft term of the granting leader; a slot has one grant per epoch
/// @param owners the nodes that deliver the entries; empty if the slot was relinquished
/// @param fence the log index of the grant. Every call under this grant has a fence of at least
///   this value, and every call under an earlier grant of the slot has a lower fence
/// @param uncertainUntil entries planned up to this instant are *uncertain*: the holder of an
///   earlier grant may have started their calls without recording a result. Null if there was no
///   such holder
/// @param claimsAfter at-most-once attempts that are planned after this instant start only after
///   the log has recorded a *claim* for them, under this grant and under all earlier ones. Null if
///   the holder claims no attempts
public record Grant(
    long slot,
    long epoch,
    List<String> owners,
    long fence,
    @Nullable Instant uncertainUntil,
    @Nullable Instant claimsAfter) {
  /// The fence of a decision about an entry whose slot has no grant.
  public static final long NO_FENCE = -1;

  public Grant {
    owners = List.copyOf(owners);
  }

  /// Returns the placeholder for a slot that has no grant. It is never stored, and allows no call.
  public static Grant none(long slot) {
    return new Grant(slot, 0, List.of(), NO_FENCE, null, null);
  }

  /// Returns a copy without owners.
  public Grant relinquished() {
    return new Grant(slot, epoch, List.of(), fence, uncertainUntil, claimsAfter);
  }

  /// Returns whether every holder of the slot would have claimed this attempt before starting it,
  /// if its job is at-most-once.
  public boolean requiresClaim(SlotEntry entry) {
    return claimsAfter != null && entry.at().isAfter(claimsAfter);
  }

  /// Returns whether an earlier holder of the slot may have started this attempt without reporting
  /// it.
  public boolean leavesUncertain(SlotEntry entry) {
    return uncertainUntil != null && !entry.at().isAfter(uncertainUntil);
  }
}
