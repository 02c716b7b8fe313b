package io.scheduleddb.api.log;

import java.util.function.BooleanSupplier;

/// The client that waits for a change.
///
/// A client that gets no response from a frozen or isolated node repeats its request on another
/// one, closes the first connection, and continues. If the first node logged the change when it
/// returns, a deletion could remove a job that the client has since created again. A node therefore
/// drops a command whose client has gone, unless it has already sent the command.
@FunctionalInterface
public interface WaitingClient {
  /// Bound while a request submits commands that must not be logged late.
  ScopedValue<WaitingClient> CURRENT = ScopedValue.newInstance();

  /// Returns a test for whether the client has gone, which any thread can run without blocking.
  /// Call it only while the request is being handled, after its body has been read.
  BooleanSupplier watch();

  /// Watches the current client. Without one, the test is always false.
  static BooleanSupplier watchCurrent() {
    return CURRENT.isBound() ? CURRENT.get().watch() : () -> false;
  }
}
