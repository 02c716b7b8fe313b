package io.scheduleddb.consensus.address;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;

/// Resolves the host names of other nodes.
///
/// A node that restarts at another IP address keeps its name, and DNS may return the old address
/// for half a minute. The address that the node announces therefore takes precedence, for
/// [#ANNOUNCEMENT_TTL] or until it proves stale ([StaleAddressCheck]). Ratis connects through gRPC,
/// which uses this class to resolve names (see [PeerNameResolver]). The resolver that is built into
/// gRPC would repeat a lookup only after 30 s or after a connection failure.
///
/// This class is a singleton because gRPC has one registry per process. Thread-safe.
public final class PeerNames extends NameResolverProvider {
  /// How long an announced address takes precedence. This is longer than the time for which DNS
  /// servers and the JVM cache an address.
  private static final Duration ANNOUNCEMENT_TTL = Duration.ofMinutes(2);

  /// Higher than the priority of gRPC's own provider, so that this one is the default.
  private static final int PRIORITY = 6;

  private static final Pattern ADDRESS = Pattern.compile(".+:[0-9]{1,5}");

  private static final PeerNames INSTANCE = new PeerNames();

  private final Map<String, Announcement> announcements = new ConcurrentHashMap<>();
  private final Set<PeerNameResolver> resolvers = ConcurrentHashMap.newKeySet();

  /// An announced address. `at` is the value of `System.nanoTime` when the announcement arrived.
  private record Announcement(InetAddress ip, long at) {
    boolean isFresh() {
      return System.nanoTime() - at < ANNOUNCEMENT_TTL.toNanos();
    }
  }

  private PeerNames() {}

  /// Registers the singleton with gRPC and returns it.
  public static PeerNames registered() {
    NameResolverRegistry.getDefaultRegistry().register(INSTANCE);
    return INSTANCE;
  }

  /// Records that `host` is now at `ip`, and redirects connections to it.
  public void tell(String host, InetAddress ip) {
    announcements.put(host, new Announcement(ip, System.nanoTime()));
    resolvers.forEach(PeerNameResolver::refresh);
  }

  /// Reverts to DNS for `host`, unless an address other than `ip` was announced in the meantime.
  public void forget(String host, InetAddress ip) {
    announcements.computeIfPresent(
        host, (_, announced) -> announced.ip.equals(ip) ? null : announced);
    resolvers.forEach(PeerNameResolver::refresh);
  }

  /// Returns whether `ip` is used for `host` instead of DNS.
  public boolean overrides(String host, InetAddress ip) {
    Announcement announced = announcements.get(host);
    return announced != null && announced.isFresh() && announced.ip.equals(ip);
  }

  /// Returns `address` with its host name replaced by a recently announced IP address, if any.
  public NodeAddress located(NodeAddress address) {
    Announcement announced = announcements.get(address.host());
    return announced != null && announced.isFresh() ? address.at(announced.ip) : address;
  }

  /// Like [#located(NodeAddress)], but takes the address as a string. A string that isn't of the
  /// form `host:port` is returned unchanged.
  public String located(String address) {
    return ADDRESS.matcher(address).matches()
        ? located(NodeAddress.of(address)).toString()
        : address;
  }

  /// Resolves `address`, best candidate first. May query DNS.
  public Set<InetSocketAddress> lookUp(NodeAddress address) throws UnknownHostException {
    return Arrays.stream(InetAddress.getAllByName(located(address).host()))
        .map(ip -> new InetSocketAddress(ip, address.port()))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  @Override
  public NameResolver newNameResolver(URI target, NameResolver.Args args) {
    NodeAddress address = NodeAddress.of(target.getPath().substring(1));
    PeerNameResolver resolver = new PeerNameResolver(this, address, args, resolvers::remove);
    resolvers.add(resolver);
    return resolver;
  }

  /// Returns a scheme with a character that is invalid in host names, so that gRPC never mistakes a
  /// host for the scheme.
  @Override
  public String getDefaultScheme() {
    return "peer+name";
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  @Override
  protected int priority() {
    return PRIORITY;
  }
}
