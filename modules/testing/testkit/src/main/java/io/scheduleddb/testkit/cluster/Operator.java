package io.scheduleddb.testkit.cluster;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Performs administrative operations with the cluster token, through any node.
public record Operator(ApiClient api) {
  private static final Map<String, String> TOKEN =
      Map.of("Authorization", "Bearer " + ServerCluster.TOKEN);

  /// Removes a member by node name or peer id.
  public Response remove(String id) throws IOException, InterruptedException {
    return api.send("DELETE", "/cluster/nodes/" + id, "", TOKEN);
  }

  /// Transfers leadership to the named node.
  public Response lead(String node) throws IOException, InterruptedException {
    return api.send("POST", "/cluster/leader", "{\"node_id\":\"" + node + "\"}", TOKEN);
  }

  /// Makes every node hash its content at the same log index, and returns the distinct hashes.
  /// Consistent replicas produce exactly one.
  public Set<String> contentHashes(List<ServerProcess> nodes, Duration timeout)
      throws IOException, InterruptedException {
    NodeStatus before = NodeStatus.of(api);
    Response response = api.send("POST", "/cluster/check", "{}", TOKEN);
    if (!response.isOk()) {
      throw new IllegalStateException("the consistency check was rejected: " + response);
    }
    long from = before == null ? 0 : before.commitIndex();
    Set<String> hashes = new HashSet<>();
    Await.within(timeout)
        .until(
            "all nodes have a digest for the same index",
            () -> {
              Set<Long> indexes = new HashSet<>();
              hashes.clear();
              for (ServerProcess node : nodes) {
                NodeStatus status = NodeStatus.of(node.api());
                indexes.add(status == null ? -1L : status.contentIndex());
                hashes.add(status == null ? "" : status.contentHash());
              }
              return indexes.size() == 1 && indexes.iterator().next() > from;
            },
            () -> "the digests are " + hashes);
    return Set.copyOf(hashes);
  }
}
