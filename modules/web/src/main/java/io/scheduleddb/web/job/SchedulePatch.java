package io.scheduleddb.web.job;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// Handles a patch that switches to another schedule field. A job has exactly one schedule, so the
/// new one replaces the old one.
final class SchedulePatch {
  private static final Set<String> ONCE = Set.of("timestamp", "delay");
  private static final Set<String> RECURRING =
      Set.of("cron_expression", "interval", "fixed_delay", "rrule");

  /// The settings of a recurring schedule that are dropped when it changes to another kind of
  /// schedule.
  private static final List<String> DETAILS =
      List.of("anchor", "cron_dialect", "dst_gap", "dst_overlap");

  private SchedulePatch() {}

  /// Removes the schedule fields of `job` that `patch` replaces. A patch that switches between a
  /// one-time and a recurring schedule must remove the old schedule explicitly.
  static void removeReplacedSchedule(Map<String, Object> job, Map<String, Object> patch) {
    for (Set<String> kind : List.of(ONCE, RECURRING)) {
      boolean named = kind.stream().anyMatch(name -> !job.containsKey(name) && isSet(patch, name));
      if (named && job.keySet().removeIf(kind::contains) && kind.equals(RECURRING)) {
        job.keySet().removeAll(DETAILS);
      }
    }
  }

  static boolean isSet(Map<String, Object> patch, String name) {
    return patch.containsKey(name) && !JobPatch.JSON_NULL.equals(patch.get(name));
  }
}
