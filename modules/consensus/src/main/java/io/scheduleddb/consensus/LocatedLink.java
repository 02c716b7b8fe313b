package io.scheduleddb.consensus;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.consensus.address.PeerNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A [PeerLink] that contacts each node at the IP address that the node announced
/// ([AddressAnnouncer]), even while DNS still returns the node's old address. Thread-safe.
public final class LocatedLink implements PeerLink {
  private final PeerLink link;
  private final PeerNames names = PeerNames.registered();

  /// @param link the delegate, which is closed together with this link
  public LocatedLink(PeerLink link) {
    this.link = link;
  }

  @Override
  public PeerStatus self(String address) {
    return link.self(names.located(address));
  }

  @Override
  public void join(String address, JoinRequest request, Duration timeout) {
    link.join(names.located(address), request, timeout);
  }

  @Override
  public void remove(String address, String id, Duration timeout) {
    link.remove(names.located(address), id, timeout);
  }

  @Override
  public void lead(String address, @Nullable String id, Duration timeout) {
    link.lead(names.located(address), id, timeout);
  }

  @Override
  public CompletableFuture<byte[]> send(
      String address, Topic topic, byte[] message, Duration timeout) {
    return link.send(names.located(address), topic, message, timeout);
  }

  @Override
  public LogPosition download(String address, Path into) {
    return link.download(names.located(address), into);
  }

  @Override
  public LogPosition downloadUnverified(String address, Path into) {
    return link.downloadUnverified(names.located(address), into);
  }

  @Override
  public void close() {
    link.close();
  }
}
