package io.scheduleddb.client.http;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.util.function.Supplier;

/**
 * The connections of a client, which are all given up when one of them doesn't respond. A NAT or a
 * load balancer that has forgotten one idle connection has usually forgotten the others, too.
 *
 * <p>The JDK offers no way to clear its pool, so the whole HTTP client is replaced. The old one
 * finishes its requests, and ends when it is garbage collected.
 */
public final class ConnectionPool {
  private final Supplier<HttpClient> factory;
  private volatile Generation current;

  private static final class Generation {
    final HttpClient http;

    /** Only a connection that has carried a response can be idle. */
    volatile boolean hasResponded;

    Generation(HttpClient http) {
      this.http = http;
    }
  }

  /** Creates a pool that gets its HTTP clients from this factory. */
  public ConnectionPool(Supplier<HttpClient> factory) {
    this.factory = factory;
    current = new Generation(factory.get());
  }

  <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler)
      throws IOException, InterruptedException {
    Generation used = current;
    try {
      HttpResponse<T> response = used.http.send(request, handler);
      used.hasResponded = true;
      return response;
    } catch (HttpTimeoutException e) {
      if (FailedAttempt.of(e).isResponseTimeout()) {
        replace(used);
      }
      throw e;
    }
  }

  /** Sends a request whose timeout must not cost the connections to other nodes. */
  HttpResponse<?> probe(HttpRequest request) throws IOException, InterruptedException {
    return current.http.send(request, HttpResponse.BodyHandlers.discarding());
  }

  private synchronized void replace(Generation silent) {
    if (silent.hasResponded && silent.equals(current)) {
      current = new Generation(factory.get());
    }
  }
}
