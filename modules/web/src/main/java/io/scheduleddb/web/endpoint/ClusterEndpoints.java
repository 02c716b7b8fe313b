package io.scheduleddb.web.endpoint;

import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLink.Topic;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.lease.WorkerDirectory;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The endpoints for other nodes and for cluster operators.
public final class ClusterEndpoints {
  private static final Pattern ADDRESS =
      Pattern.compile("(\\[[0-9a-fA-F:.%]+]|[^\\s:/@]+):\\d{1,5}");
  private static final Duration MAX_SLOT_GAP = Duration.ofHours(1);

  private static final ObjectReader<PeerForm> JOIN_READER =
      new ObjectReader<>(
          Map.<String, FieldReader<PeerForm>>of(
              "peer_id", Scalars.field(in -> Scalars.word(in, 128), (a, v) -> a.peer = v),
              "raft_address", Scalars.field(ClusterEndpoints::address, (a, v) -> a.raft = v),
              "http_address", Scalars.field(ClusterEndpoints::address, (a, v) -> a.http = v),
              "cluster_name", Scalars.field(in -> Scalars.word(in, 63), (a, v) -> a.name = v),
              "cluster_id", Scalars.field(ClusterEndpoints::uuid, (a, v) -> a.cluster = v),
              "slot_gap",
                  Scalars.field(
                      in -> Scalars.duration(in, Duration.ofSeconds(1), MAX_SLOT_GAP),
                      (a, v) -> a.slotGap = v)),
          Set.of());

  private static final ObjectReader<PeerForm> LEADER_READER =
      new ObjectReader<>(
          Map.<String, FieldReader<PeerForm>>of(
              "node_id", Scalars.field(in -> Scalars.word(in, 128), (a, v) -> a.peer = v)),
          Set.of());

  private ClusterEndpoints() {}

  /// The parsed fields of a request body.
  private static final class PeerForm {
    @Nullable String peer;
    @Nullable String raft;
    @Nullable String http;
    @Nullable String name;
    @Nullable UUID cluster;
    @Nullable Duration slotGap;

    /// Builds the request. All fields must be present.
    PeerLink.JoinRequest request() {
      return new PeerLink.JoinRequest(
          new Peer(
              Objects.requireNonNull(peer),
              Objects.requireNonNull(raft),
              Objects.requireNonNull(http)),
          Objects.requireNonNull(name),
          Objects.requireNonNull(cluster),
          Objects.requireNonNull(slotGap));
    }
  }

  private static String address(JsonInput in) {
    String text = Scalars.word(in, 300);
    if (!ADDRESS.matcher(text).matches()) {
      throw new InvalidFieldException("must be host:port");
    }
    return text;
  }

  private static UUID uuid(JsonInput in) {
    try {
      return UUID.fromString(Scalars.word(in, 36));
    } catch (IllegalArgumentException e) {
      throw new InvalidFieldException("must be a UUID");
    }
  }

  /// `GET /cluster/self`.
  public static ApiResponse self(ApiRequest exchange) {
    PeerStatus self = exchange.cluster().self();
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("peer_id").text(self.peer().id()).name("node_id").text(self.peer().node());
    out.name("raft_address").text(self.peer().raftAddress());
    out.name("http_address").text(self.peer().httpAddress());
    out.name("cluster_name").text(self.clusterName());
    if (self.cluster() != null) {
      out.name("cluster_id").text(self.cluster().toString());
    }
    out.name("slot_gap").text(self.slotGap().toString());
    out.name("stage").text(self.stage().name().toLowerCase(Locale.ROOT));
    out.maybeText("endorses", self.endorses());
    out.maybeText("leader", self.leader());
    out.name("members").open('[');
    self.members().stream().sorted().forEach(out::text);
    out.close(']');
    if (!self.memberAddresses().isEmpty()) {
      out.name("member_addresses").open('[');
      self.memberAddresses().stream().sorted().forEach(out::text);
      out.close(']');
    }
    out.name("time").instant(self.time());
    return ApiResponse.ok(out.name("log_format").number(self.logFormat()).close('}'));
  }

  /// `POST /join`.
  public static ApiResponse join(ApiRequest exchange) {
    PeerForm form = new PeerForm();
    FieldErrors errors = new FieldErrors();
    JOIN_READER.readBody(exchange.content().requiredText(), form, errors);
    exchange.handler().peers().requireNode(exchange.request(), form.http);
    errors.require("peer_id", form.peer);
    errors.require("raft_address", form.raft);
    errors.require("http_address", form.http);
    errors.require("cluster_name", form.name);
    errors.require("cluster_id", form.cluster);
    errors.require("slot_gap", form.slotGap);
    errors.refuse();
    exchange.cluster().join(form.request());
    return ApiResponse.ok(new JsonBuffer().open('{').name("status").text("member").close('}'));
  }

  /// `DELETE /cluster/nodes/{id}`.
  public static ApiResponse remove(ApiRequest exchange) {
    exchange.cluster().remove(exchange.rawId());
    exchange.note(exchange.rawId());
    return ApiResponse.noContent();
  }

  /// `POST /cluster/leader`.
  public static ApiResponse lead(ApiRequest exchange) {
    PeerForm form = new PeerForm();
    String body = exchange.content().text();
    if (!body.isEmpty()) {
      FieldErrors errors = new FieldErrors();
      LEADER_READER.readBody(body, form, errors);
      errors.refuse();
    }
    exchange.cluster().lead(form.peer);
    exchange.note(form.peer);
    // This node may not have heard from the new leader yet.
    String leader = form.peer != null ? form.peer : exchange.parts().replicator().view().leader();
    JsonBuffer out = new JsonBuffer().open('{');
    if (leader != null) {
      out.name("leader").text(Peer.nodeOf(leader));
    }
    return ApiResponse.ok(out.close('}'));
  }

  /// `POST /cluster/check`.
  public static ApiResponse check(ApiRequest exchange) {
    exchange.cluster().check();
    return ApiResponse.json(Status.ACCEPTED_202, new JsonBuffer().open('{').close('}'));
  }

  /// `POST /cluster/link/{topic}`.
  public static ApiResponse link(ApiRequest exchange, WorkerDirectory workers) {
    Topic topic = topic(exchange.rawId());
    byte[] message = exchange.content().octets();
    if (topic == Topic.WORKERS) {
      return ApiResponse.octets(workers.respond(message, exchange.parts().clock().instant()));
    }
    try {
      byte[] response = exchange.parts().link().respond(topic, message).join();
      return ApiResponse.octets(response);
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProblemException refusal ? refusal : e;
    }
  }

  private static Topic topic(String name) {
    for (Topic topic : Topic.values()) {
      if (topic.name().toLowerCase(Locale.ROOT).equals(name)) {
        return topic;
      }
    }
    throw new ProblemException(Problem.Kind.NOT_FOUND, "no resource exists at this path");
  }

  /// `GET /cluster/snapshot`.
  public static ApiResponse snapshot(ApiRequest exchange) {
    Snapshots snapshots = exchange.parts().snapshots();
    if (exchange.isHead()) {
      return ApiResponse.octets(new byte[0]);
    }
    boolean receiverVerifies =
        exchange
            .request()
            .headers()
            .contains(HeaderValues.create("Scheduled-Db-Verifier", "receiver"));
    Snapshots.Copy copy = receiverVerifies ? snapshots.openUnverified() : snapshots.open();
    return ApiResponse.file(copy)
        .with(
            HeaderValues.create(
                "Scheduled-Db-Position", copy.position().term() + "/" + copy.position().index()))
        .with(HeaderValues.create("Scheduled-Db-Sha256", copy.sha256()));
  }
}
