package io.scheduleddb.link;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Peer;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes the JSON that nodes exchange. Unknown fields are ignored, for compatibility
/// with later versions. Invalid input throws an [IllegalArgumentException].
final class PeerJsonCodec {
  private static final JsonReaderFactory READERS = Json.createReaderFactory(Map.of());

  private PeerJsonCodec() {}

  /// Encodes the body of `POST /join`.
  static String of(JoinRequest request) {
    return Json.createObjectBuilder()
        .add("peer_id", request.peer().id())
        .add("raft_address", request.peer().raftAddress())
        .add("http_address", request.peer().httpAddress())
        .add("cluster_name", request.clusterName())
        .add("cluster_id", request.cluster().toString())
        .add("slot_gap", request.slotGap().toString())
        .build()
        .toString();
  }

  /// Encodes the body of `POST /cluster/leader`. A null ID selects any suitable node.
  static String leader(@Nullable String id) {
    JsonObjectBuilder body = Json.createObjectBuilder();
    return (id == null ? body : body.add("node_id", id)).build().toString();
  }

  /// Decodes the body of `GET /cluster/self`.
  static PeerStatus status(byte[] json) {
    try {
      JsonObject object = object(json);
      String cluster = object.getString("cluster_id", null);
      return new PeerStatus(
          new Peer(
              object.getString("peer_id"),
              object.getString("raft_address"),
              object.getString("http_address")),
          object.getString("cluster_name"),
          cluster == null ? null : UUID.fromString(cluster),
          Duration.parse(object.getString("slot_gap")),
          PeerStatus.Stage.valueOf(object.getString("stage").toUpperCase(Locale.ROOT)),
          object.getString("endorses", null),
          object.getString("leader", null),
          strings(object.getJsonArray("members")),
          Instant.parse(object.getString("time")),
          object.getInt("log_format", LogFormat.FIRST),
          object.containsKey("member_addresses")
              ? strings(object.getJsonArray("member_addresses"))
              : Set.of());
    } catch (RuntimeException e) {
      // A missing, mistyped or malformed field can cause many kinds of exception.
      throw new IllegalArgumentException("not a node status: " + e.getMessage(), e);
    }
  }

  /// Decodes the bodies of `GET /health` and `GET /health/ready`.
  static NodeHealth health(byte[] health, byte[] checks) {
    try {
      JsonObject object = object(health);
      return new NodeHealth(
          object.getString("node_id"),
          object.getString("version"),
          object.getString("status").equals("ok"),
          object.getString("role", null),
          object.getString("leader", null),
          object.getString("waiting_for", null),
          object.getString("trouble", null),
          object(checks).getJsonObject("checks").entrySet().stream()
              .filter(check -> JsonValue.FALSE.equals(check.getValue()))
              .map(Map.Entry::getKey)
              .toList());
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("not a node's health report: " + e.getMessage(), e);
    }
  }

  /// Decodes the body of `GET /audit`.
  static AuditClient.Page audit(byte[] json) {
    try {
      JsonObject object = object(json);
      return new AuditClient.Page(
          object.getJsonArray("records").getValuesAs(JsonObject.class).stream()
              .map(PeerJsonCodec::auditRecord)
              .toList(),
          object.getString("next_cursor", null));
    } catch (RuntimeException e) {
      throw new IllegalArgumentException("not an audit log: " + e.getMessage(), e);
    }
  }

  private static AuditRecord auditRecord(JsonObject line) {
    AuditedRequest request =
        new AuditedRequest(
            line.getString("actor"),
            line.getString("key", null),
            line.getString("address"),
            line.getString("action"));
    AuditEntry.Result result =
        AuditEntry.Result.valueOf(line.getString("result").toUpperCase(Locale.ROOT));
    return new AuditRecord(
        line.getJsonNumber("number").longValueExact(),
        Instant.parse(line.getString("at")),
        new AuditEntry(request, line.getString("subject", null), result, line.getInt("count")),
        line.getString("hash"));
  }

  /// Decodes an RFC 9457 problem of one of this project's types.
  static Problem problem(byte[] json) {
    JsonObject object = object(json);
    String type = object.getString("type", "");
    for (Problem.Kind kind : Problem.Kind.values()) {
      if (type.equals(kind.type())) {
        return Problem.of(kind, object.getString("detail", kind.title()));
      }
    }
    throw new IllegalArgumentException("unknown problem type: " + type);
  }

  private static Set<String> strings(JsonArray array) {
    return array.getValuesAs(JsonString.class).stream()
        .map(JsonString::getString)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static JsonObject object(byte[] json) {
    try (JsonReader reader =
        READERS.createReader(new ByteArrayInputStream(json), StandardCharsets.UTF_8)) {
      JsonValue value = reader.readValue();
      if (value instanceof JsonObject object) {
        return object;
      }
    } catch (JsonException | IllegalStateException e) {
      throw new IllegalArgumentException("not JSON: " + e.getMessage(), e);
    }
    throw new IllegalArgumentException("not a JSON object");
  }
}
