package io.scheduleddb.delivery;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.proxy.EgressProxies;
import io.scheduleddb.delivery.egress.EgressRules;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.InstantSource;
import javax.net.ssl.SSLContext;

/// The settings for outgoing calls.
///
/// @param version the program version, for `User-Agent`
/// @param drainLimitBytes how much of a response is read to keep its connection reusable; after a
///   longer response, the connection is closed
/// @param excerptBytes how much of a response is recorded
/// @param clock provides the start time of a call
/// @param signing how receivers authenticate calls
public record CallSenderOptions(
    String version,
    int drainLimitBytes,
    int excerptBytes,
    Reuse reuse,
    Network network,
    InstantSource clock,
    SigningOptions signing) {

  /// The default limit on idle connections, if the node's open file limit is high enough.
  public static final int MAX_IDLE_CONNECTIONS = 512;

  /// The limits of the connection pool.
  ///
  /// @param idleLimit the maximum idle time. It is below the five seconds that common servers use,
  ///   so a call rarely picks a connection that is being closed
  /// @param ageLimit the maximum lifetime, so that calls follow DNS changes and reach newly added
  ///   receivers
  /// @param maxIdle the total limit; each connection holds a file descriptor and about 16 KB
  /// @param maxIdlePerOrigin the limit for one scheme, host and port
  public record Reuse(Duration idleLimit, Duration ageLimit, int maxIdle, int maxIdlePerOrigin) {
    public Reuse {
      Invariant.check(!idleLimit.isNegative(), "idle limit below zero", idleLimit);
      Invariant.check(!ageLimit.isNegative(), "age limit below zero", ageLimit);
      Invariant.check(maxIdle >= 0, "idle connections below zero", maxIdle);
      Invariant.check(maxIdlePerOrigin >= 0, "idle connections below zero", maxIdlePerOrigin);
    }
  }

  /// How receivers are resolved, reached and verified.
  ///
  /// @param names resolves host names
  /// @param resolverThreads the maximum number of concurrent lookups; each holds a platform thread
  /// @param tls the TLS context that verifies receivers' certificates in `https` calls
  /// @param rules which receivers may be called
  /// @param proxies which proxies to use
  public record Network(
      Names names, int resolverThreads, SSLContext tls, EgressRules rules, EgressProxies proxies) {
    /// Allows direct calls to every address except cloud metadata services.
    public Network(Names names, int resolverThreads, SSLContext tls) {
      this(names, resolverThreads, tls, EgressRules.OPEN, EgressProxies.NONE);
    }

    /// Returns a copy with these egress rules.
    public Network ruledBy(EgressRules other) {
      return new Network(names, resolverThreads, tls, other, proxies);
    }

    /// Returns a copy that uses these proxies.
    public Network by(EgressProxies other) {
      return new Network(names, resolverThreads, tls, rules, other);
    }

    /// Returns a copy with this TLS context.
    public Network trusting(SSLContext other) {
      return new Network(names, resolverThreads, other, rules, proxies);
    }

    public Network {
      Invariant.check(resolverThreads >= 1, "no thread to resolve names", resolverThreads);
    }
  }

  /// Resolves a host to at least one address, in the order in which to try them.
  @FunctionalInterface
  public interface Names {
    InetAddress[] addresses(String host) throws UnknownHostException;
  }

  public CallSenderOptions {
    Invariant.check(version.matches("[!-~]+"), "version must be visible ASCII", version);
    Invariant.check(excerptBytes >= 0, "excerpt below zero", excerptBytes);
    Invariant.check(drainLimitBytes >= excerptBytes, "drain limit below excerpt", drainLimitBytes);
  }

  /// Returns the defaults: drain 64 KB, record 1 KB, and keep 512 idle connections for 3 s with a
  /// maximum age of one minute. The limit per receiver equals the total limit, because a receiver
  /// never has more idle connections than it had concurrent calls.
  public static CallSenderOptions defaults(String version, InstantSource clock) {
    Reuse reuse =
        new Reuse(
            Duration.ofSeconds(3),
            Duration.ofMinutes(1),
            MAX_IDLE_CONNECTIONS,
            MAX_IDLE_CONNECTIONS);
    Network network = new Network(InetAddress::getAllByName, 16, platformTrust());
    return new CallSenderOptions(
        version, 64 << 10, 1024, reuse, network, clock, SigningOptions.NONE);
  }

  /// Returns a copy with this total limit on idle connections.
  public CallSenderOptions withMaxIdle(int maxIdle) {
    return reusing(new Reuse(reuse.idleLimit, reuse.ageLimit, maxIdle, reuse.maxIdlePerOrigin));
  }

  /// Returns a copy with these pool limits.
  public CallSenderOptions reusing(Reuse other) {
    return new CallSenderOptions(
        version, drainLimitBytes, excerptBytes, other, network, clock, signing);
  }

  /// Returns a copy with these network settings.
  public CallSenderOptions over(Network other) {
    return new CallSenderOptions(
        version, drainLimitBytes, excerptBytes, reuse, other, clock, signing);
  }

  /// Returns a copy with these signing settings.
  public CallSenderOptions signingBy(SigningOptions other) {
    return new CallSenderOptions(
        version, drainLimitBytes, excerptBytes, reuse, network, clock, other);
  }

  private static SSLContext platformTrust() {
    try {
      return SSLContext.getDefault();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("no default TLS context", e);
    }
  }
}
