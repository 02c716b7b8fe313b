package io.scheduleddb.web.connection;

/// Estimates the heap that the head of a connection's current request takes once it is parsed. The
/// limit on its length isn't enough, because 16 KB of tiny headers take most of a megabyte.
final class RequestHeadSize {
  /// A header is kept both as bytes and as text.
  private static final int HEAP_PER_BYTE = 2;

  private static final int HEAP_PER_LINE = 256;
  private static final int SHORTEST_LINE_BYTES = "a:\r\n".length();

  /// The heap that [ConnectionMemory] allows every connection for its request.
  private static final int INCLUDED_BYTES = 6 << 10;

  private static final int BLANK_LINE = '\r' << 24 | '\n' << 16 | '\r' << 8 | '\n';

  private final int maxHeadBytes;
  private long heapBytes;

  /// The last four bytes that were counted.
  private int tail;

  RequestHeadSize(int maxHeadBytes) {
    this.maxHeadBytes = maxHeadBytes;
  }

  /// Starts to count the next request.
  void restart() {
    heapBytes = 0;
    tail = 0;
  }

  /// Assumes the largest possible head, for a request whose start wasn't counted.
  void assumeLargest() {
    heapBytes = (long) maxHeadBytes * (HEAP_PER_BYTE + HEAP_PER_LINE / SHORTEST_LINE_BYTES);
    tail = BLANK_LINE;
  }

  /// Counts the next bytes of the request, up to the end of its head.
  void add(byte[] bytes) {
    for (int i = 0; i < bytes.length && tail != BLANK_LINE; i++) {
      // Blank lines before the request don't end its head.
      if (heapBytes > 0 || (bytes[i] != '\r' && bytes[i] != '\n')) {
        tail = tail << 8 | (bytes[i] & 0xff);
        heapBytes += bytes[i] == '\n' ? HEAP_PER_LINE : HEAP_PER_BYTE;
      }
    }
  }

  /// Returns the heap that the head takes beyond that of an ordinary one.
  long extraBytes() {
    return Math.max(0, heapBytes - INCLUDED_BYTES);
  }
}
