package io.scheduleddb.cli.command;

import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Says which members have a problem, and how many more failures the cluster tolerates.
final class MemberSummary {
  private static final Map<String, String> PROBLEMS =
      Map.of(
          "down", "is down",
          "behind", "is far behind the leader",
          "low_disk", "is short of disk space");

  private MemberSummary() {}

  /// Returns the sentences for a response of `GET /debug/cluster`. There are none for a single
  /// node, or for a server before release 2.0.
  static List<String> of(JsonObject cluster) {
    List<JsonObject> members = JsonFields.objects(cluster, "servers");
    List<String> sentences = new ArrayList<>();
    if (members.size() < 2) {
      return sentences;
    }
    boolean hasImpairedVoter = false;
    for (JsonObject member : members) {
      String problem = PROBLEMS.get(JsonFields.text(member, "status"));
      if (problem != null) {
        sentences.add("Node %s %s.".formatted(JsonFields.text(member, "id"), problem));
        hasImpairedVoter |= !JsonFields.text(member, "role").equals("listener");
      }
    }
    if (cluster.containsKey("failure_tolerance")) {
      sentences.add(tolerance(JsonFields.number(cluster, "failure_tolerance"), hasImpairedVoter));
    } else if (members.getFirst().containsKey("status")) {
      sentences.add("No leader has recently reported the status of every voter.");
    }
    return sentences;
  }

  private static String tolerance(long failures, boolean hasImpairedVoter) {
    if (hasImpairedVoter) {
      return failures == 0
          ? "One more failure would stop the cluster."
          : "The cluster tolerates " + CountText.of(failures, "more failure") + ".";
    }
    return failures == 0
        ? "The cluster needs every voter."
        : "The cluster tolerates the failure of " + CountText.of(failures, "voter") + ".";
  }
}
