package io.scheduleddb.discovery;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Tracks the peers of a service. It lists the EndpointSlices, and then watches for changes from
/// the resource version of that list onward.
///
/// ## Failure handling
///
/// - When a watch times out, the next one resumes from the last version seen. The server's bookmark
///   events keep that version current while no endpoint changes.
/// - When the connection fails, the watch resumes after an exponential backoff.
/// - When the version has expired (410) or the watch is rejected, the slices are listed again. If
///   the service account may list slices but not watch them, this amounts to slow polling.
/// - While the API server is unreachable, the last known peers are kept. That is safe, because
///   discovery never changes membership.
///
/// One thread runs the watch; any thread may read the peers.
final class EndpointWatch implements Runnable {
  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(250);

  /// Caps the backoff at 8 s.
  private static final int MAX_FAILURES = 6;

  /// A watch that lasted at least this long resets the backoff, no matter how it ended.
  private static final Duration STEADY = Duration.ofSeconds(5);

  private final ApiServer api;
  private final String path;
  private final EndpointSlices slices;
  private final CountDownLatch firstAttemptDone = new CountDownLatch(1);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile Set<String> peers = Set.of();
  private volatile @Nullable String lastError;
  private @Nullable String version;
  private int failures;

  /// @param path the path of the slices, including a query string
  EndpointWatch(ApiServer api, String path, EndpointSlices slices) {
    this.api = api;
    this.path = path;
    this.slices = slices;
  }

  /// Returns the known peers, after waiting up to `timeout` for the first list.
  Set<String> peers(Duration timeout) {
    try {
      if (!firstAttemptDone.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        lastError = "no response from the API server yet";
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return peers;
  }

  @Nullable String lastError() {
    return lastError;
  }

  void stop() {
    stopped.countDown();
  }

  @Override
  public void run() {
    try {
      do {
        long begun = System.nanoTime();
        listAndWatch();
        firstAttemptDone.countDown();
        boolean steady = System.nanoTime() - begun >= STEADY.toNanos();
        failures = steady ? 0 : Math.min(failures + 1, MAX_FAILURES);
      } while (!stopped.await(backoff().toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Runs one watch, preceded by a list if needed. Records failures instead of throwing them.
  private void listAndWatch() throws InterruptedException {
    try {
      if (version == null) {
        list();
        firstAttemptDone.countDown();
      }
      api.watch(watchPath(), () -> lastError = null, this::apply);
    } catch (ApiServerException e) {
      version = null;
      lastError = e.isGone() ? lastError : "EndpointSlices can't be read: " + e.getMessage();
    } catch (IOException e) {
      lastError = "the API server can't be reached: " + e.getMessage();
    } catch (RuntimeException e) {
      version = null;
      lastError = "cannot parse the API server's response: " + e;
    }
  }

  private void list() throws IOException, InterruptedException {
    JsonObject list = api.get(path);
    slices.replace(EndpointSlices.objects(list, "items"));
    peers = slices.peers();
    version = versionOf(list);
  }

  private String watchPath() {
    return path
        + "&watch=true&allowWatchBookmarks=true&timeoutSeconds="
        + ApiServer.WATCH_DURATION.toSeconds()
        + "&resourceVersion="
        + version;
  }

  private void apply(JsonObject event) throws ApiServerException {
    JsonObject object = event.getJsonObject("object");
    switch (event.getString("type")) {
      case "ADDED", "MODIFIED" -> slices.put(object);
      case "DELETED" -> slices.remove(object);
      case "ERROR" -> throw ApiServerException.of(0, object);
      // A bookmark carries only the version.
      default -> {}
    }
    peers = slices.peers();
    version = versionOf(object);
  }

  /// Returns the resource version, which is opaque.
  private static String versionOf(JsonObject object) {
    return object.getJsonObject("metadata").getString("resourceVersion");
  }

  private Duration backoff() {
    return failures == 0 ? Duration.ZERO : INITIAL_BACKOFF.multipliedBy(1L << (failures - 1));
  }
}
