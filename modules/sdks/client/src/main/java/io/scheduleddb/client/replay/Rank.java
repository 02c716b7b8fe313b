package io.scheduleddb.client.replay;

/**
 * The position of a result among all others.
 *
 * @param order the server's number for the result, or for the one that it follows
 * @param offset 0, or a number that sorts the results that follow the same one
 */
record Rank(long order, long offset) implements Comparable<Rank> {
  static final Rank UNFINISHED = new Rank(Long.MAX_VALUE, 0);

  /** Moves an early event or a failure behind the order at which the handler has called it. */
  Rank after(long since) {
    return order <= since ? new Rank(since, Math.max(order, offset)) : this;
  }

  @Override
  public int compareTo(Rank other) {
    return order == other.order
        ? Long.compare(offset, other.offset)
        : Long.compare(order, other.order);
  }
}
