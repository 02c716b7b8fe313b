package io.scheduleddb.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of a {@link SyncRound}.
 *
 * @param isSynchronized whether every declared job is stored as this version declares it
 * @param rejected the reason, by ID, for each job that could not be stored
 * @param warnings what an operator should know about other jobs, by ID
 * @param obsolete the IDs of this application's jobs that no enabled method declares
 * @param orphaned the IDs of the jobs whose instances were missing in this round
 */
record SyncResult(
    boolean isSynchronized,
    Map<String, String> rejected,
    Map<String, String> warnings,
    List<String> obsolete,
    Set<String> orphaned) {

  /** Returns the state before the first round. */
  static SyncResult initial(DeclaredJobs declared) {
    return new SyncResult(declared.enabled().isEmpty(), Map.of(), Map.of(), List.of(), Set.of());
  }

  /** Returns the lines to log. */
  List<String> messages() {
    List<String> all = new ArrayList<>();
    rejected.forEach((id, why) -> all.add("The job \"" + id + "\" was rejected: " + why));
    warnings.forEach((id, warning) -> all.add("The job \"" + id + "\" " + warning));
    if (!obsolete.isEmpty()) {
      all.add(
          "No enabled method declares the jobs "
              + obsolete
              + ". Delete them when no instance needs them");
    }
    return all;
  }
}
