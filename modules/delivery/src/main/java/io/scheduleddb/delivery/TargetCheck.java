package io.scheduleddb.delivery;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.proxy.AddressLiterals;
import io.scheduleddb.delivery.connection.Origin;
import io.scheduleddb.delivery.connection.Resolver;
import io.scheduleddb.delivery.egress.BlockedTargetException;
import io.scheduleddb.delivery.egress.EgressRules;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks a URL against the [EgressRules] before its job is stored, to reject jobs that could never
/// work. This check is only a convenience. The rules are enforced separately, on the actual address
/// of each call.
final class TargetCheck {
  /// How long the result of a check is cached.
  private static final Duration CACHE_TTL = Duration.ofSeconds(5);

  /// How long a new job waits for an unresponsive name server.
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(2);

  /// The cache is cleared when it reaches this size.
  private static final int MAX_CACHED_ORIGINS = 10_000;

  private final Resolver resolver;
  private final EgressRules rules;
  private final Map<Origin, Result> results = new ConcurrentHashMap<>();

  /// The last result, because consecutive jobs often have the same URL.
  private volatile @Nullable Recent recent;

  private record Result(@Nullable String rejectionReason, long at) {
    boolean isFresh(long now) {
      return now - at <= CACHE_TTL.toNanos();
    }
  }

  private record Recent(String url, Result result) {}

  TargetCheck(Resolver resolver, EgressRules rules) {
    this.resolver = resolver;
    this.rules = rules;
  }

  @Nullable String rejectionReason(String url) {
    long now = System.nanoTime();
    Recent last = recent;
    if (last != null && last.url.equals(url) && last.result.isFresh(now)) {
      return last.result.rejectionReason;
    }
    Result result = result(Origin.of(HttpUrl.of(url)), now);
    recent = new Recent(url, result);
    return result.rejectionReason;
  }

  private Result result(Origin origin, long now) {
    // Host names are resolved only if the operator has restricted egress, because a slow name
    // server
    // would delay every new job.
    if (!AddressLiterals.isLiteral(origin.host()) && !rules.isRestricted()) {
      return new Result(null, now);
    }
    Result known = results.get(origin);
    if (known == null || !known.isFresh(now)) {
      known = new Result(check(origin), now);
      if (results.size() >= MAX_CACHED_ORIGINS) {
        results.clear();
      }
      results.put(origin, known);
    }
    return known;
  }

  private @Nullable String check(Origin origin) {
    try {
      InetAddress[] addresses = resolver.addresses(origin.host(), LOOKUP_TIMEOUT);
      rules.permitted(
          origin.host(),
          Stream.of(addresses).map(each -> new InetSocketAddress(each, origin.port())).toList());
      return null;
    } catch (BlockedTargetException e) {
      return "can't be called: " + e.getMessage();
    } catch (UnknownHostException e) {
      // The name may resolve by the time the job is due.
      return null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return null;
    }
  }
}
