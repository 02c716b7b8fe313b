package io.scheduleddb.web.http;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.web.body.MemoryPool;

/// The heap budgets for requests.
///
/// @param working for processing request bodies and building responses
/// @param sending for responses that are being sent. This pool is separate, so that slow readers of
///   large responses can delay only one another
public record RequestMemory(MemoryPool working, MemoryPool sending) {
  /// The memory for one read from the store and the response that is built from it.
  public static final int READING = 3 << 20;

  /// The memory for one item of a streamed list.
  static final int ITEM = 1 << 20;

  public static RequestMemory ofHeap() {
    long heap = Runtime.getRuntime().maxMemory();
    return new RequestMemory(new MemoryPool(heap / 4), new MemoryPool(heap / 8));
  }

  /// Moves a response's memory from the working pool to the sending pool. A streamed response waits
  /// for memory and may be rejected. Any other response is always sent, because the request may
  /// already have taken effect.
  static ApiResponse pass(
      ApiResponse response, MemoryPool.Part working, MemoryPool.Part sending, String path) {
    if (response.stream() == null) {
      // Reserve twice the body's size, because Helidon copies it.
      long bytes = 2L * response.body().length();
      working.keep(sending.tryReserve(bytes) ? 0 : bytes);
      return response;
    }
    working.close();
    try {
      sending.reserve(ITEM);
      return response;
    } catch (ProblemException refusal) {
      return ProblemWriter.respond(refusal.problem(), path);
    }
  }
}
