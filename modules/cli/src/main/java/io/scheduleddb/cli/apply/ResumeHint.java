package io.scheduleddb.cli.apply;

import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CountText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Words the command that resumes the jobs that `apply --paused` has created.
final class ResumeHint {
  /// Without these, the command could reach jobs with the same IDs in another place.
  private static final List<String> DESTINATION =
      List.of("--server", "--context", Invocation.NAMESPACE);

  private ResumeHint() {}

  static String of(List<String> ids, Invocation invocation) {
    List<String> words = new ArrayList<>(List.of("scheduled-db", "jobs", "resume"));
    for (String option : DESTINATION) {
      if (invocation.has(option)) {
        words.addAll(List.of(option, invocation.option(option, "")));
      }
    }
    String set = invocation.option("--set");
    if (set != null) {
      words.addAll(List.of("-l", ChangePlanner.SET_LABEL + "=" + set, "--status", "paused"));
    } else {
      if (ids.stream().anyMatch(id -> id.startsWith("-"))) {
        words.add("--");
      }
      words.addAll(ids);
    }
    return "Created %s paused. To resume %s, run: %s"
        .formatted(
            CountText.of(ids.size(), "job"),
            set != null ? "the set" : ids.size() == 1 ? "it" : "them",
            words.stream().map(ResumeHint::quoted).collect(Collectors.joining(" ")));
  }

  private static String quoted(String word) {
    return word.matches("[\\w.:/=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
