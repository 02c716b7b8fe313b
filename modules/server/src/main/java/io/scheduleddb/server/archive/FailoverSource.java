package io.scheduleddb.server.archive;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.link.BackupClient;
import java.net.URI;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads from one node for as long as it responds, and then tries the other named servers and the
/// members that they have reported. Only one thread may call [#entries].
public final class FailoverSource implements ArchiveSource {
  private static final int POLLS_PER_DISCOVERY = 30;
  private static final long MAX_CREATION_NANOS = Duration.ofHours(6).toNanos();

  private final BackupClient client;
  private final List<URI> servers;
  private volatile URI current;
  private volatile List<URI> members = List.of();
  private volatile @Nullable UUID cluster;
  private long polls;
  private int failedDownloads;

  /// A machine that has died looks like one that is still copying, so this grows only as needed.
  private long creationTimeoutNanos = Duration.ofMinutes(10).toNanos();

  public FailoverSource(BackupClient client, List<URI> servers) {
    this.client = client;
    this.servers = List.copyOf(servers);
    current = servers.getFirst();
  }

  private List<URI> nodes() {
    return Stream.of(List.of(current), servers, members).flatMap(List::stream).distinct().toList();
  }

  @Override
  public LogChunk entries(@Nullable LogChunk last, boolean restorable) {
    List<RuntimeException> failures = new ArrayList<>();
    for (URI node : nodes()) {
      try {
        requireMember(node);
        LogChunk chunk = client.entries(node, last, restorable);
        current = node;
        if (polls++ % POLLS_PER_DISCOVERY == 0 || last == null) {
          discover(node, chunk.cluster());
        }
        return chunk;
      } catch (ProblemException | PeerLinkException e) {
        failures.add(e);
      }
    }
    throw Collections.min(failures, Comparator.comparingInt(FailoverSource::rank));
  }

  /// Orders failures by how much they say about the cluster, most first.
  private static int rank(RuntimeException failure) {
    if (failure instanceof ProblemException refusal) {
      return refusal.problem().kind() == Problem.Kind.CONFLICT ? 0 : 1;
    }
    return 2;
  }

  /// From here, a member's address may lead to another server, which must not get the token.
  private void requireMember(URI node) {
    if (!servers.contains(node) && !Objects.equals(cluster, client.status(node).cluster())) {
      throw new PeerLinkException(node + " isn't a member of cluster " + cluster, false);
    }
  }

  private void discover(URI node, UUID id) {
    cluster = id;
    try {
      members =
          client.status(node).memberAddresses().stream()
              .sorted()
              .map(address -> URI.create(node.getScheme() + "://" + address))
              .filter(address -> address.getHost() != null)
              .toList();
    } catch (ProblemException | PeerLinkException | IllegalArgumentException e) {
      // A proxy may not forward this route. It then provides the failover itself.
    }
  }

  /// Uses the next node after each failure, because a node can serve the log but no backup.
  @Override
  public void download(WritableByteChannel out) {
    List<URI> nodes = nodes();
    URI node = nodes.get(failedDownloads++ % nodes.size());
    requireMember(node);
    requireCorrectClock(node);
    long start = System.nanoTime();
    try {
      client.download(node, Duration.ofNanos(creationTimeoutNanos), out);
      failedDownloads = 0;
    } finally {
      creationTimeoutNanos =
          Math.clamp(3 * (System.nanoTime() - start), creationTimeoutNanos, MAX_CREATION_NANOS);
    }
  }

  /// A base is named by its node's time, and a node serves its log only if that time is correct.
  private void requireCorrectClock(URI node) {
    try {
      var _ = client.entries(node, null, false);
    } catch (ProblemException e) {
      if (e.problem().kind() != Problem.Kind.NOT_FOUND) {
        throw e;
      }
    }
  }
}
