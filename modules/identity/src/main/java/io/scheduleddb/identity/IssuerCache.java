package io.scheduleddb.identity;

import com.nimbusds.jose.jwk.JWKSet;
import io.scheduleddb.api.Event;
import io.scheduleddb.api.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.text.ParseException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Caches the public keys and the discovery document of one issuer. Thread-safe.
///
/// Both are fetched again every few minutes, and whenever a token names an unknown key. Anyone can
/// send such a token, so fetches are rate-limited, and only one runs at a time. While the issuer is
/// down, the cached keys stay valid.
final class IssuerCache {
  private static final long REFRESH_NANOS = Duration.ofMinutes(5).toNanos();

  /// How long cached keys are used while the issuer is unreachable.
  private static final long OUTAGE_NANOS = Duration.ofHours(12).toNanos();

  /// On average, at most one fetch is made per interval. After a failed fetch, the next one also
  /// waits this long.
  private static final long FETCH_INTERVAL_NANOS = Duration.ofSeconds(3).toNanos();

  /// How many fetches may be made in a burst above that rate. Without this allowance, fetches
  /// caused by tokens with a retired key could delay the fetch for a newly added key.
  private static final int FETCH_BURST = 10;

  private final KeyLocation location;
  private final ProviderNetwork network;
  private final LongSupplier nanos;

  private volatile @Nullable Documents cached;
  private @Nullable ProviderClient client;
  private @Nullable CompletableFuture<Void> fetching;

  /// Why the last fetch failed; null if it succeeded.
  private @Nullable String failure;

  private long nextFetchAt;

  /// The result of a fetch.
  ///
  /// @param metadata null if the keys weren't found by discovery
  record Documents(JWKSet keys, @Nullable ProviderMetadata metadata, long fetchedAt) {}

  /// @param nanos a monotonic clock
  IssuerCache(KeyLocation location, ProviderNetwork network, LongSupplier nanos) {
    this.location = location;
    this.network = network;
    this.nanos = nanos;
    this.nextFetchAt = nanos.getAsLong() - FETCH_BURST * FETCH_INTERVAL_NANOS;
  }

  /// Returns the cached documents without fetching, or null if there are none.
  @Nullable Documents peek() {
    return cached;
  }

  /// Returns the documents. If they are due for a refresh, one caller fetches them, and the others
  /// use the cached ones.
  ///
  /// @throws ProblemException if there are no usable documents and the issuer is unavailable
  Documents get() {
    Documents known = cached;
    if (known == null || age(known) >= OUTAGE_NANOS) {
      return refreshed();
    }
    if (age(known) >= REFRESH_NANOS) {
      fetch(false);
    }
    Documents newest = cached;
    return newest == null ? known : newest;
  }

  /// Fetches the documents now if the rate limit allows it, and returns the newest ones.
  ///
  /// @throws ProblemException if the last fetch failed
  Documents refreshed() {
    fetch(true);
    synchronized (this) {
      Documents known = cached;
      if (failure != null || known == null) {
        throw ProviderClient.unavailable(String.valueOf(failure));
      }
      return known;
    }
  }

  /// Fetches the documents ahead of their first use. A failure is only logged.
  void prefetch() {
    fetch(false);
  }

  synchronized ProviderClient client() {
    if (client == null) {
      client = new ProviderClient(network, location);
    }
    return client;
  }

  private long age(Documents documents) {
    return nanos.getAsLong() - documents.fetchedAt();
  }

  /// @param waits whether to wait for a fetch that another thread has started
  private void fetch(boolean waits) {
    CompletableFuture<Void> other;
    synchronized (this) {
      other = fetching;
      if (other == null) {
        long now = nanos.getAsLong();
        if (now - nextFetchAt < 0) {
          return;
        }
        long saved = Math.min(now - nextFetchAt, FETCH_BURST * FETCH_INTERVAL_NANOS);
        nextFetchAt = now - saved + FETCH_INTERVAL_NANOS;
        fetching = new CompletableFuture<>();
      }
    }
    if (other == null) {
      fetchNow();
    } else if (waits) {
      other.join();
    }
  }

  private void fetchNow() {
    String reason = "the request failed unexpectedly";
    try {
      cached = read();
      reason = null;
    } catch (IOException | IllegalArgumentException e) {
      reason = String.valueOf(e.getMessage());
    } catch (ParseException e) {
      reason = "the keys of " + location.issuer() + " are not a JSON Web Key Set";
    } finally {
      fetched(reason);
    }
  }

  private synchronized void fetched(@Nullable String reason) {
    if (reason != null) {
      nextFetchAt = nanos.getAsLong() + FETCH_INTERVAL_NANOS;
      if (!reason.equals(failure)) {
        Event.of("identity-provider-unavailable")
            .with("issuer", location.issuer())
            .with("reason", reason)
            .warn("can't fetch the keys of a token issuer");
      }
    }
    failure = reason;
    if (fetching != null) {
      fetching.complete(null);
      fetching = null;
    }
  }

  private Documents read() throws IOException, ParseException {
    ProviderMetadata metadata = null;
    String keys;
    if (location.file() != null) {
      keys = Files.readString(location.file());
    } else if (location.url() != null) {
      keys = client().get(location.url(), authorization()).body();
    } else {
      metadata = ProviderMetadata.discover(client(), location.issuer());
      keys = client().get(metadata.keys(), null).body();
    }
    return new Documents(JWKSet.parse(keys), metadata, nanos.getAsLong());
  }

  /// Reads the token for each fetch, because Kubernetes replaces it regularly.
  private @Nullable String authorization() throws IOException {
    if (location.tokenFile() == null) {
      return null;
    }
    String token = Files.readString(location.tokenFile()).strip();
    if (!token.matches("[!-~]+")) {
      // The HTTP client's own message would quote the token.
      throw new IOException(location.tokenFile() + " must contain one token");
    }
    return "Bearer " + token;
  }
}
