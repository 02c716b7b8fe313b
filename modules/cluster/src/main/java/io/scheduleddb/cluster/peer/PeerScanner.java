package io.scheduleddb.cluster.peer;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.cluster.node.ClusterOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Requests the status of all peers concurrently. Not thread-safe.
///
/// Each address has at most one request in flight, and a response that arrives after a scan counts
/// toward the next one. A slow peer is therefore found late, but doesn't delay the others.
public final class PeerScanner {
  private final PeerLink link;
  private final Duration timeout;
  private final int maxPeers;
  private final Map<String, CompletableFuture<PeerObservation>> inFlight = new HashMap<>();

  public PeerScanner(PeerLink link, ClusterOptions options) {
    this.link = link;
    this.timeout = options.look();
    this.maxPeers = options.maxPeers();
  }

  /// Returns an observation for each address. Blocks for at most the scan timeout.
  public List<PeerObservation> scan(Collection<String> addresses) throws InterruptedException {
    List<String> all = List.copyOf(new TreeSet<>(addresses));
    List<String> some = all.subList(0, Math.min(all.size(), maxPeers));
    inFlight.keySet().retainAll(some);
    some.forEach(address -> inFlight.computeIfAbsent(address, this::ask));
    await(CompletableFuture.allOf(inFlight.values().toArray(CompletableFuture[]::new)));
    List<PeerObservation> observations = new ArrayList<>();
    some.forEach(address -> observations.add(take(address)));
    all.subList(some.size(), all.size())
        .forEach(address ->
            observations.add(new PeerObservation.Silence(address, "too many peers to scan")));
    return List.copyOf(observations);
  }

  private void await(CompletableFuture<?> responses) throws InterruptedException {
    try {
      responses.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      // Peers that have not responded yet are reported as silent.
    } catch (ExecutionException e) {
      throw new IllegalStateException("the peer scan failed", e.getCause());
    }
  }

  private PeerObservation take(String address) {
    PeerObservation late =
        new PeerObservation.Silence(
            address, "no response within %d ms".formatted(timeout.toMillis()));
    CompletableFuture<PeerObservation> response = inFlight.get(address);
    if (response == null || !response.isDone()) {
      return late;
    }
    inFlight.remove(address);
    return response.getNow(late);
  }

  private CompletableFuture<PeerObservation> ask(String address) {
    return CompletableFuture.supplyAsync(
        () -> observe(address), task -> Thread.ofVirtual().name("ask " + address).start(task));
  }

  private PeerObservation observe(String address) {
    try {
      return new PeerObservation.Response(address, link.self(address));
    } catch (PeerLinkException | ProblemException e) {
      return new PeerObservation.Silence(address, String.valueOf(e.getMessage()));
    }
  }
}
