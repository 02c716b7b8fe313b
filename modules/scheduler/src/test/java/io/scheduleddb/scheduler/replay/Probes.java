package io.scheduleddb.scheduler.replay;

import java.util.HashSet;
import java.util.Set;

/// Receives the calls that [InstrumentingLoader] inserts. Used by one thread.
public final class Probes {
  private static final Set<String> GATES = new HashSet<>();
  private static final Set<Integer> BRANCHES = new HashSet<>();

  private static String site = "";
  private static String forced = "";
  private static int lastBranch;

  private Probes() {}

  /// Forgets what was reached, and forces a gate as [#gate] names it. An empty name forces none.
  static void reset(String gate) {
    GATES.clear();
    BRANCHES.clear();
    forced = gate;
  }

  /// Names a use site of a gate, together with a result that can be forced there.
  static String gate(String useSite, boolean result) {
    return useSite + (result ? " on" : " off");
  }

  /// Returns the gates that were evaluated, each with the opposite of its result.
  static Set<String> gates() {
    return Set.copyOf(GATES);
  }

  /// Returns hashes of the pairs of branches that were taken one after the other.
  static Set<Integer> branches() {
    return Set.copyOf(BRANCHES);
  }

  public static void atSite(String useSite) {
    site = useSite;
  }

  public static boolean gateResult(boolean result) {
    String opposite = gate(site, !result);
    GATES.add(opposite);
    return result != opposite.equals(forced);
  }

  public static void atBranch(int id) {
    BRANCHES.add(lastBranch * 65_599 + id);
    lastBranch = id;
  }
}
