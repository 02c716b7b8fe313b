package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.Room;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides on the leader how much room the cluster has, and which members it continues without.
///
/// While a majority of the voters is caught up and has room, that majority decides. A member that
/// is short of space is then *excluded*: it is unready, and doesn't lead. It keeps replicating, so
/// that it can step in, until its disk is nearly full; then it is also *stopped*. Without such a
/// majority, the voter with the least room decides, and none that is needed is excluded.
///
/// One thread updates it; the rest is thread-safe.
public final class VoterCapacity implements Capacity {
  /// Equal volumes reach their limits at nearly the same time, and the first must not be excluded
  /// for that moment. A disk is fuller than the majority's from this fraction of the limit.
  private static final double UNEQUAL_USAGE = 0.05;

  /// A disk that fills quickly can also seem fuller because it was measured later. After this many
  /// updates, the others have been measured again.
  private static final int CONFIRMING_UPDATES = 4;

  /// Below this fraction of its limit, a majority has room even if its measurements are old.
  private static final double AMPLE_USAGE = 0.5;

  /// The fraction of its limit from which a fuller disk is reported.
  private static final double WARNING_USAGE = 0.875;

  private final String self;
  private final Capacity own;
  private Map<String, Integer> updatesWithShortage = Map.of();
  private final Set<String> warned = new HashSet<>();
  private volatile Decision decision = Decision.NONE;

  /// @param deciding the other voters whose shortage applies to the cluster
  private record Decision(Room room, List<MemberDisk> deciding, boolean isUnderPressure) {
    static final Decision NONE = new Decision(Room.UNKNOWN, List.of(), false);
  }

  /// @param self this node's peer ID
  /// @param own the capacity of this node
  public VoterCapacity(String self, Capacity own) {
    this.self = self;
    this.own = own;
  }

  /// Decides from the disks of the other reachable members.
  ///
  /// @param quorum the number of voters that a commit needs
  void update(List<MemberDisk> others, int quorum) {
    List<MemberDisk> all =
        Stream.concat(Stream.of(MemberDisk.ofLeader(self, own)), others.stream()).toList();
    List<MemberDisk> current =
        all.stream().filter(each -> each.votes() && each.isCaughtUp()).toList();
    List<MemberDisk> roomy =
        current.stream()
            .filter(MemberDisk::hasRoom)
            .sorted(Comparator.comparingDouble(MemberDisk::usage))
            .toList();
    List<MemberDisk> lacking = all.stream().filter(each -> !each.hasRoom()).toList();
    updatesWithShortage =
        lacking.stream()
            .collect(
                Collectors.toMap(
                    MemberDisk::peer,
                    each ->
                        Math.min(
                            CONFIRMING_UPDATES,
                            1 + updatesWithShortage.getOrDefault(each.peer(), 0))));

    // While too few voters are caught up, those that are catching up are needed.
    Predicate<MemberDisk> isNeeded =
        each -> each.votes() && (each.isCaughtUp() || current.size() < quorum);
    Predicate<MemberDisk> isExcluded = isNeeded.negate();
    // A purge doesn't help a voter that is behind, and a new leader may be the only one with
    // pressure.
    boolean isUnderPressure =
        current.size() >= quorum && current.stream().anyMatch(MemberDisk::isUnderPressure);
    if (roomy.size() >= quorum) {
      double usage = roomy.get(quorum - 1).usage();
      all.forEach(each -> warnIfFuller(each, usage));
      isExcluded = isExcluded.or(each -> isShortAlone(each, usage));
      isUnderPressure = roomy.stream().filter(each -> !each.isUnderPressure()).count() < quorum;
    }
    boolean hasSpareVoter = roomy.size() > quorum && roomy.get(quorum).usage() < AMPLE_USAGE;
    decision =
        new Decision(
            exclude(hasSpareVoter, lacking.stream().filter(isExcluded).toList()),
            lacking.stream().filter(others::contains).filter(isExcluded.negate()).toList(),
            isUnderPressure);
  }

  private boolean isShortAlone(MemberDisk disk, double majorityUsage) {
    boolean isFuller =
        Math.max(1, disk.usage()) - majorityUsage >= UNEQUAL_USAGE || disk.headroom().isLow();
    return majorityUsage < AMPLE_USAGE
        || (isFuller && updatesWithShortage.getOrDefault(disk.peer(), 0) == CONFIRMING_UPDATES);
  }

  private Room exclude(boolean hasSpareVoter, List<MemberDisk> excluded) {
    Set<String> stopped = peers(excluded.stream().filter(this::mustStop));
    return new Room(
        hasSpareVoter, peers(excluded.stream()), stopped, stopped.isEmpty() ? 0 : own.storeBytes());
  }

  /// A stopped member continues only once it has some room for catching up.
  private boolean mustStop(MemberDisk disk) {
    return !disk.peer().equals(self)
        && (disk.isFull() || (isStopped(disk.peer()) && disk.headroom().bytesForStarts() < 0));
  }

  private static Set<String> peers(Stream<MemberDisk> disks) {
    return disks.map(MemberDisk::peer).collect(Collectors.toUnmodifiableSet());
  }

  private void warnIfFuller(MemberDisk disk, double majorityUsage) {
    boolean isFuller = disk.usage() - majorityUsage >= UNEQUAL_USAGE;
    if (disk.usage() < WARNING_USAGE - UNEQUAL_USAGE) {
      warned.remove(disk.peer());
    } else if (isFuller && disk.usage() >= WARNING_USAGE && warned.add(disk.peer())) {
      Event.of("disk-unequal")
          .with("member", Peer.nodeOf(disk.peer()))
          .with("limit_percent", Math.round(100 * disk.usage()))
          .with("majority_limit_percent", Math.round(100 * majorityUsage))
          .warn(
              "a member has less room than the majority, and the cluster will continue without it at its storage limit; enlarge its volume or free space on it");
    }
  }

  /// Discards the decision of an earlier term.
  void forget() {
    decision = Decision.NONE;
    updatesWithShortage = Map.of();
    warned.clear();
  }

  /// Continues the previous leader's exclusions, until the members have answered this one.
  void inherit(Room previous) {
    decision = new Decision(previous, List.of(), false);
    updatesWithShortage =
        previous.excluded().stream()
            .collect(Collectors.toMap(peer -> peer, _ -> CONFIRMING_UPDATES));
  }

  public Room room() {
    return decision.room;
  }

  public boolean isStopped(String peer) {
    return room().stopped().contains(peer);
  }

  @Override
  public @Nullable String shortage() {
    Decision now = decision;
    return Stream.concat(
            Stream.ofNullable(now.room.ignores(self) ? null : own.shortage()),
            now.deciding.stream().flatMap(each -> Stream.ofNullable(each.shortage())))
        .max(Comparator.comparing(text -> text.contains(FULL)))
        .orElse(null);
  }

  @Override
  public boolean isUnderPressure() {
    return decision.isUnderPressure;
  }

  @Override
  public Headroom headroom() {
    Decision now = decision;
    return now.deciding.stream()
        .map(MemberDisk::headroom)
        .reduce(now.room.ignores(self) ? Headroom.UNUSED : own.headroom(), Headroom::tighter);
  }
}
