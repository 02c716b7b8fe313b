package io.scheduleddb.web.observe;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import java.util.HashMap;
import java.util.Map;

/// The time since the leader last heard from each member. Only the leader has these gauges.
final class FollowerGauges {
  private final DynamicGauges silences;

  FollowerGauges(MeterFactory meterFactory) {
    silences =
        new DynamicGauges(
            meterFactory,
            "scheduled_db_raft_member_silence_seconds",
            "Time since the leader last heard from a member",
            "member");
  }

  /// Updates the gauges from `view`.
  void show(ClusterView view) {
    Map<String, Double> heard = new HashMap<>();
    for (Member member : view.members()) {
      if (member.lastContact() != null) {
        heard.merge(member.node(), NodeReading.seconds(member.lastContact()), Math::max);
      }
    }
    silences.show(heard);
  }
}
