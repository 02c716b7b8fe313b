package io.scheduleddb.web.endpoint;

import io.helidon.health.HealthCheck;
import io.helidon.health.HealthCheckType;
import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ZoneData;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.observe.NodeChecks;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `/health` and the liveness, startup and readiness probes. They respond as soon as the server is
/// listening, and never wait for the cluster.
///
/// @param nodeId this node's ID
/// @param version the program version
/// @param certificates supplies the current certificate of each role, or null if there is none
public record HealthEndpoints(
    String nodeId,
    String version,
    NodeChecks checks,
    Map<String, Supplier<@Nullable X509Certificate>> certificates) {

  /// Reports whether the process is functioning.
  public ApiResponse live(ApiRequest exchange) {
    return probe(checks.of(HealthCheckType.LIVENESS));
  }

  /// Reports whether the store is open or being migrated. The node may still be looking for its
  /// cluster.
  public ApiResponse started(ApiRequest exchange) {
    return probe(checks.startup());
  }

  /// Reports whether the node is ready for requests ([NodeChecks#isReady]).
  public ApiResponse ready(ApiRequest exchange) {
    return probe(checks.of(HealthCheckType.STARTUP, HealthCheckType.READINESS));
  }

  private static ApiResponse probe(List<HealthCheck> selected) {
    Map<String, Boolean> results = new LinkedHashMap<>();
    selected.forEach(check -> results.put(check.name(), NodeChecks.passes(check)));
    boolean healthy = !results.containsValue(false);
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("status").text(healthy ? "ok" : "unhealthy").name("checks").open('{');
    results.forEach((name, passes) -> out.name(name).bool(passes));
    return ApiResponse.json(status(healthy), out.close('}').close('}'));
  }

  /// Reports `ok` if every check passes, `degraded` if the node is functioning but not ready, and
  /// `unhealthy` with status 503 otherwise.
  public ApiResponse health(ApiRequest exchange) {
    NodeServices node = exchange.node();
    boolean ready = checks.isReady();
    boolean works = ready || checks.isHealthy();
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("status").text(ready ? "ok" : works ? "degraded" : "unhealthy");
    out.name("node_id").text(nodeId).name("version").text(version);
    out.maybeText("waiting_for", exchange.lifecycle().waitingFor());
    if (node != null) {
      writeNode(node, out);
    }
    return ApiResponse.json(status(works), out.close('}'));
  }

  private void writeNode(NodeServices node, JsonBuffer out) {
    ClusterView view = node.replicator().view();
    out.name("role").text(Scalars.word(view.role()));
    if (view.leader() != null) {
      out.name("leader").text(Peer.nodeOf(view.leader()));
    }
    String trouble = view.trouble() != null ? view.trouble() : checks.stall();
    NodeServices.Storage storage = node.storage().get();
    if (trouble == null && storage.full()) {
      trouble = "New jobs are rejected, because this node's disk has reached its limit.";
    }
    out.maybeText("trouble", trouble);
    Map<JobStatus, Long> counts = node.scheduling().counts();
    out.name("jobs").open('{');
    for (JobStatus status : JobStatus.values()) {
      out.name(status.text()).number(counts.getOrDefault(status, 0L));
    }
    out.close('}');
    Telemetry.Vitals vitals = node.scheduling().vitals();
    out.name("executions").open('{').name("in_flight").number(vitals.inFlight());
    out.name("buffered").number(vitals.buffered());
    out.maybeInstant("oldest_due", vitals.oldestDue());
    out.close('}');
    out.name("storage").open('{').name("bytes").number(storage.bytes()).close('}');
  }

  /// `GET /debug/cluster`.
  public ApiResponse cluster(ApiRequest exchange) {
    ClusterView view = exchange.parts().replicator().view();
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("node_id").text(view.node()).name("peer_id").text(view.peer());
    out.name("is_leader").bool(view.leads());
    if (view.leader() != null) {
      out.name("leader").text(Peer.nodeOf(view.leader()));
    }
    out.name("raft_state").text(Scalars.word(view.role())).name("term").number(view.term());
    out.name("commit_index").number(view.commitIndex());
    out.name("applied_index").number(view.appliedIndex());
    out.name("servers").open('[');
    view.members().forEach(member -> write(member, out));
    long jobs = exchange.parts().scheduling().counts().values().stream().mapToLong(n -> n).sum();
    out.close(']');
    view.failureTolerance().ifPresent(count -> out.name("failure_tolerance").number(count));
    out.name("job_count").number(jobs);
    out.name("zone_data").text(ZoneData.VERSION);
    write(exchange.parts().storage().get(), out);
    writeCertificates(out);
    if (view.content() != null) {
      out.name("content").open('{').name("index").number(view.content().index());
      out.name("hash").text(view.content().hash()).close('}');
    }
    return ApiResponse.ok(out.close('}'));
  }

  private static void write(NodeServices.Storage storage, JsonBuffer out) {
    out.name("storage")
        .open('{')
        .name("bytes")
        .number(storage.bytes())
        .name("wal_bytes")
        .number(storage.walBytes());
    out.name("disk_used").number(storage.diskUsed()).name("disk_limit").number(storage.diskLimit());
    out.name("full").bool(storage.full()).close('}');
  }

  private void writeCertificates(JsonBuffer out) {
    out.name("certificates").open('[');
    certificates.forEach((role, current) -> {
      X509Certificate certificate = current.get();
      if (certificate != null) {
        out.open('{')
            .name("role")
            .text(role)
            .name("subject")
            .text(certificate.getSubjectX500Principal().getName());
        out.name("not_before").instant(certificate.getNotBefore().toInstant());
        out.name("not_after").instant(certificate.getNotAfter().toInstant()).close('}');
      }
    });
    out.close(']');
  }

  private static void write(ClusterView.Member member, JsonBuffer out) {
    out.open('{').name("id").text(member.node()).name("peer_id").text(member.id());
    out.name("address").text(member.address());
    out.maybeText("http_address", member.httpAddress());
    out.name("role").text(Scalars.word(member.role()));
    out.name("status").text(Scalars.word(member.status()));
    if (member.matchIndex() >= 0) {
      out.name("match_index").number(member.matchIndex());
    }
    if (member.lastContact() != null) {
      out.name("last_contact").text(member.lastContact().toString());
    }
    out.close('}');
  }

  private static Status status(boolean healthy) {
    return healthy ? Status.OK_200 : Status.SERVICE_UNAVAILABLE_503;
  }
}
