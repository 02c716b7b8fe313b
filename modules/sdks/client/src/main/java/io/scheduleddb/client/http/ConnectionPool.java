package io.scheduleddb.client.http;

import java.lang.ref.WeakReference;
import java.net.http.HttpClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a client. Thread-safe.
 *
 * <p>The JDK offers no way to clear its pool or to choose a connection, so this class works with
 * whole HTTP clients. First attempts share one, which is replaced when a request gets no response:
 * its idle connections may lead to the same node, or through a NAT that has forgotten them. A retry
 * borrows a spare one for itself, so it gets the connection that its own probe has used.
 */
public final class ConnectionPool {
  /** Each HTTP client has a thread. */
  private static final int MAX_BORROWED = 64;

  private final Supplier<HttpClient> factory;

  /** Reused until they are collected, so that not every retry starts a thread and a handshake. */
  private final Deque<WeakReference<Connections>> spares = new ArrayDeque<>();

  private int borrowed;
  private volatile Connections shared;

  /** Creates a pool that gets its HTTP clients from this factory. */
  public ConnectionPool(Supplier<HttpClient> factory) {
    this.factory = factory;
    shared = new Connections(factory.get());
  }

  Connections shared() {
    return shared;
  }

  /** Records that a request on these connections has had no response for too long. */
  synchronized void onSilence(Connections silent) {
    if (silent.hasResponded() && silent.equals(shared)) {
      shared = new Connections(factory.get());
    }
  }

  /** Returns connections that no other request uses, or null if too many are borrowed. */
  synchronized @Nullable Connections borrow() {
    if (borrowed == MAX_BORROWED) {
      return null;
    }
    Connections spare = takeSpare();
    borrowed++;
    return spare;
  }

  /**
   * Takes borrowed connections back.
   *
   * @param hasServed whether they have just served a request, which makes them safer to share than
   *     connections that haven't responded yet
   */
  synchronized void giveBack(Connections spare, boolean hasServed) {
    borrowed--;
    if (hasServed && !shared.hasResponded()) {
      shared = spare;
    } else {
      spares.push(new WeakReference<>(spare));
    }
  }

  private Connections takeSpare() {
    while (!spares.isEmpty()) {
      Connections spare = spares.pop().get();
      if (spare != null) {
        return spare;
      }
    }
    return new Connections(factory.get());
  }
}
