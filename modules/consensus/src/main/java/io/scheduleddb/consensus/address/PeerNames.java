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

/// Where the other nodes are, by the names under which they are known.
///
/// A node that comes back somewhere else keeps its name, and name servers may give its old address
/// for half a minute. So what the node says of itself counts first, for [#TRUSTED] or until it
/// turns out to be stale ([StaleAddressCheck]). Ratis finds nodes by gRPC, which finds them here
/// ([PeerNameResolver]); its own resolver would ask again only after 30 s, or when a connection has
/// failed. There is one of these in a process, because gRPC has one registry. Any thread.
public final class PeerNames extends NameResolverProvider {
  /// Longer than name servers and the JVM remember an address.
  private static final Duration TRUSTED = Duration.ofMinutes(2);

  /// Above that of gRPC's own provider, which makes this one the default.
  private static final int PRIORITY = 6;

  private static final Pattern ADDRESS = Pattern.compile(".+:[0-9]{1,5}");

  private static final PeerNames ONLY = new PeerNames();

  private final Map<String, Told> told = new ConcurrentHashMap<>();
  private final Set<PeerNameResolver> resolvers = ConcurrentHashMap.newKeySet();

  /// What a node said of itself.
  private record Told(InetAddress ip, long at) {
    boolean isFresh() {
      return System.nanoTime() - at < TRUSTED.toNanos();
    }
  }

  private PeerNames() {}

  /// Those of this process, which gRPC uses from now on.
  public static PeerNames registered() {
    NameResolverRegistry.getDefaultRegistry().register(ONLY);
    return ONLY;
  }

  /// The node that is known as `host` is at `ip` now: whoever connects to it does so there.
  public void tell(String host, InetAddress ip) {
    told.put(host, new Told(ip, System.nanoTime()));
    resolvers.forEach(PeerNameResolver::refresh);
  }

  /// Goes back to DNS for `host`, unless another address than `ip` was announced meanwhile.
  public void forget(String host, InetAddress ip) {
    told.computeIfPresent(host, (_, one) -> one.ip.equals(ip) ? null : one);
    resolvers.forEach(PeerNameResolver::refresh);
  }

  /// Returns whether `ip` is used for `host` instead of DNS.
  public boolean overrides(String host, InetAddress ip) {
    Told one = told.get(host);
    return one != null && one.isFresh() && one.ip.equals(ip);
  }

  /// `address` with the IP address in the place of a name whose node has told it lately.
  public NodeAddress located(NodeAddress address) {
    Told one = told.get(address.host());
    return one != null && one.isFresh() ? address.at(one.ip) : address;
  }

  /// The same of an address as text; what isn't `host:port` comes back as it is.
  public String located(String address) {
    return ADDRESS.matcher(address).matches()
        ? located(NodeAddress.of(address)).toString()
        : address;
  }

  /// Where to connect to for `address`, the best first. May ask a name server.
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

  /// With a sign that no host name has: else a node of that name couldn't be found.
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
