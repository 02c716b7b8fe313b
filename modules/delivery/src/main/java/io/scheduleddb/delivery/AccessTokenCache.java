package io.scheduleddb.delivery;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.job.OAuthClient;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Caches OAuth access tokens in memory, by namespace and client settings. Thread-safe.
///
/// The first call that needs a token requests it on the call's own thread, and other calls wait for
/// the result. If that call is aborted, one of the waiting calls takes over. Token requests
/// therefore need no threads, timeouts or limits of their own.
final class AccessTokenCache {
  /// When the cache is full, it evicts the least recently used entry of the namespace that has the
  /// most entries.
  static final int MAX_ENTRIES = 1_000;

  /// A token is replaced this long before it expires. A short-lived token is instead replaced after
  /// three quarters of its lifetime.
  private static final Duration REFRESH_MARGIN = Duration.ofMinutes(1);

  private static final Duration MAX_LIFETIME = Duration.ofDays(1);

  /// How long a failed token request is cached, so that a burst of calls doesn't cause a burst of
  /// token requests.
  private static final Duration FAILURE_LIFETIME = Duration.ofSeconds(1);

  /// How long after the start of a token request new calls wait for its result instead of sending
  /// their own request. The limit is needed because the call that sent the request may have a
  /// timeout of up to an hour.
  private static final Duration REQUEST_LIFETIME = Duration.ofSeconds(30);

  /// If a receiver rejects a token and then also rejects its replacement, the settings are probably
  /// wrong. The replacement is then kept this long instead of being replaced at once, because some
  /// providers charge for each token.
  private static final Duration REJECTED_LIFETIME = Duration.ofSeconds(10);

  private final Map<Key, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
  private final LongSupplier nanos;

  /// An access token as returned by the token endpoint.
  record Issued(String value, Duration lifetime) {
    @Override
    public String toString() {
      return "Issued[" + lifetime + "]";
    }
  }

  @FunctionalInterface
  interface Source {
    /// @throws TokenRequestException if the request fails
    Issued request() throws InterruptedException;
  }

  /// @param client a digest of the settings and the secret, so that a new secret gets a new token
  private record Key(NamespaceName namespace, String client) {}

  /// One request and its result. `finished` publishes the result, and the cache's monitor guards
  /// the other mutable fields.
  private static final class Entry {
    private final CountDownLatch finished = new CountDownLatch(1);
    private final long requestedAt;
    private final boolean replacesRejected;
    private long expiresAt;
    private boolean accepted;
    private boolean rejected;
    private @Nullable String token;
    private @Nullable TokenRequestException failure;

    Entry(long now, boolean replacesRejected) {
      this.requestedAt = now;
      this.replacesRejected = replacesRejected;
      this.expiresAt = now + REQUEST_LIFETIME.toNanos();
    }
  }

  /// A token that a call is about to send.
  final class Token {
    private final Entry entry;
    private final String value;

    private Token(Entry entry, String value) {
      this.entry = entry;
      this.value = value;
    }

    String value() {
      return value;
    }

    /// Reports the receiver's status, or 0 if there was none. After 401, the token is replaced.
    void responded(int status) {
      synchronized (AccessTokenCache.this) {
        if (status == 401) {
          boolean persists = entry.replacesRejected && !entry.accepted;
          long end = entry.requestedAt + (persists ? REJECTED_LIFETIME.toNanos() : 0);
          entry.expiresAt = end - entry.expiresAt < 0 ? end : entry.expiresAt;
          entry.rejected = true;
        } else if (status > 0) {
          entry.accepted = true;
        }
      }
    }
  }

  /// @param nanos a monotonic clock
  AccessTokenCache(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /// Returns a cached token, or one from `source`.
  ///
  /// @throws TokenRequestException if the request fails, or has just failed for another call
  Token token(NamespaceName namespace, OAuthClient client, Source source)
      throws InterruptedException {
    Key key = new Key(namespace, digest(client));
    while (true) {
      Entry entry;
      boolean requests;
      synchronized (this) {
        Entry known = entries.get(key);
        requests = known == null || nanos.getAsLong() - known.expiresAt >= 0;
        entry = known == null || requests ? add(key, known != null && known.rejected) : known;
      }
      if (requests) {
        request(entry, source);
      }
      entry.finished.await();
      if (entry.failure != null) {
        throw entry.failure;
      }
      if (entry.token != null) {
        return new Token(entry, entry.token);
      }
    }
  }

  private void request(Entry entry, Source source) throws InterruptedException {
    long expiresAt = entry.requestedAt;
    try {
      Issued issued = source.request();
      entry.token = issued.value();
      expiresAt += usableNanos(issued.lifetime());
    } catch (TokenRequestException e) {
      entry.failure = e;
      expiresAt = nanos.getAsLong() + FAILURE_LIFETIME.toNanos();
    } finally {
      synchronized (this) {
        entry.expiresAt = expiresAt;
      }
      entry.finished.countDown();
    }
  }

  private static long usableNanos(Duration lifetime) {
    long total = (lifetime.compareTo(MAX_LIFETIME) < 0 ? lifetime : MAX_LIFETIME).toNanos();
    return total - Math.min(REFRESH_MARGIN.toNanos(), total / 4);
  }

  private Entry add(Key key, boolean replacesRejected) {
    Entry entry = new Entry(nanos.getAsLong(), replacesRejected);
    entries.put(key, entry);
    if (entries.size() > MAX_ENTRIES) {
      Map<NamespaceName, Integer> counts = new HashMap<>();
      entries.keySet().forEach(each -> counts.merge(each.namespace(), 1, Integer::sum));
      int most = Collections.max(counts.values());
      entries.keySet().stream()
          .filter(each -> counts.getOrDefault(each.namespace(), 0) == most)
          .findFirst()
          .ifPresent(entries::remove);
    }
    return entry;
  }

  private static String digest(OAuthClient client) {
    return Sha256.hex(client.text());
  }
}
