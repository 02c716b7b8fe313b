package io.scheduleddb.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Shares a worker's slots between lanes, which poll for different queues or handlers.
 *
 * <p>A long poll must not hold slots that another lane could use. A lane that has just found work
 * therefore takes slots and polls without waiting, and an idle one waits for a single lease without
 * a slot. If it then gets no slot, it releases the lease, which costs no attempt. Lanes get slots
 * in the order in which they ask, so a backlog in one can't starve another.
 *
 * <p>A released lease may not be available again at once, for example because of its queue's rate.
 * The lane therefore keeps its next slot for a while, and twice as long whenever it has to release
 * the same execution again.
 *
 * <p>A new poll gets no slot that a lease held ahead could use. It keeps its place, so lanes still
 * take turns.
 *
 * <p>This object's lock guards the counts, including those of the groups.
 */
final class SharedSlots {
  /** Outlasts another lane's poll, but takes little of the lease's time. */
  private static final long ADMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long LONGEST_HOLD_SECONDS = 64;

  private final Deque<Claim> waiting = new ArrayDeque<>();
  private final Deque<Claim> withHeldLeases = new ArrayDeque<>();
  private final int reserved;
  private final int perPoll;
  private int free;
  private int reservedInUse;
  private boolean isClosed;

  SharedSlots(int total, int reserved, int perPoll) {
    this.free = total;
    this.reserved = reserved;
    this.perPoll = perPoll;
  }

  /** Frees the slot of a handler that has started. */
  synchronized void freeSlot() {
    free++;
    notifyAll();
  }

  /** Handlers with a common limit. They have one lane for each of their queues. */
  final class Group {
    private final boolean usesReserve;
    private int room;

    Group(int limit, boolean usesReserve) {
      this.room = limit;
      this.usesReserve = usesReserve;
    }

    PollSlots newClaim() {
      return new Claim(this);
    }

    private int available() {
      return Math.min(room, free - (usesReserve ? 0 : Math.max(0, reserved - reservedInUse)));
    }

    private void use(int count) {
      room -= count;
      reservedInUse += usesReserve ? count : 0;
    }
  }

  private synchronized int acquire(Claim claim, Purpose purpose, int max, long timeoutNanos)
      throws InterruptedException {
    long start = System.nanoTime();
    claim.purpose = purpose;
    waiting.add(claim);
    try {
      for (long left = timeoutNanos;
          left > 0 && !isClosed;
          left = timeoutNanos - (System.nanoTime() - start)) {
        if (claim.equals(waiting.stream().filter(this::isEligible).findFirst().orElse(null))) {
          int count = Math.min(max, claim.group.available());
          free -= count;
          claim.group.use(count);
          return count;
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
      return 0;
    } finally {
      waiting.remove(claim);
      notifyAll();
    }
  }

  private boolean isEligible(Claim claim) {
    return claim.group.available() > 0
        && (claim.purpose == Purpose.LEASE
            || withHeldLeases.isEmpty()
            || withHeldLeases.stream().noneMatch(each -> each.group.available() > 0));
  }

  private synchronized void release(Group group, int ofGroup, int ofWorker) {
    group.use(-ofGroup);
    free += ofWorker;
    notifyAll();
  }

  private synchronized boolean isClosed() {
    return isClosed;
  }

  private synchronized void closeAll() {
    isClosed = true;
    notifyAll();
  }

  private enum Purpose {
    POLL,
    LEASE
  }

  private enum Demand {
    IDLE,
    BUSY,
    RELEASED,
    HOLDING
  }

  /** The slots of one polling thread, which alone changes these fields. */
  private final class Claim implements PollSlots {
    private final Group group;
    private Demand demand = Demand.IDLE;
    private Purpose purpose = Purpose.POLL;
    private int held;
    private long holdSeconds;
    private long holdUntil;
    private String lastReleased = "";

    Claim(Group group) {
      this.group = group;
    }

    @Override
    public int take() throws InterruptedException {
      if (demand == Demand.BUSY) {
        held = acquire(this, Purpose.POLL, perPoll, Long.MAX_VALUE);
      } else if (demand == Demand.RELEASED) {
        held = acquire(this, Purpose.POLL, 1, Long.MAX_VALUE);
        holdUntil = System.nanoTime() + TimeUnit.SECONDS.toNanos(holdSeconds);
        demand = Demand.HOLDING;
      }
      return isClosed() ? 0 : Math.max(1, held);
    }

    @Override
    public Duration maxWait(Duration longest) {
      return switch (demand) {
        case IDLE -> longest;
        case BUSY -> Duration.ZERO;
        case RELEASED, HOLDING -> Duration.ofSeconds(1);
      };
    }

    @Override
    public void pollFailed() {
      give(held);
      held = 0;
      demand = Demand.IDLE;
    }

    @Override
    public int admit(int asked, int leases) throws InterruptedException {
      if (leases == 0 && demand == Demand.HOLDING && System.nanoTime() - holdUntil < 0) {
        return 0;
      }
      int slots =
          held == 0 && leases > 0 ? acquire(this, Purpose.LEASE, leases, ADMIT_NANOS) : held;
      held = 0;
      if (leases == 0) {
        demand = Demand.IDLE;
      } else if (slots == 0) {
        demand = Demand.RELEASED;
      } else {
        demand = Demand.BUSY;
        holdSeconds = 0;
      }
      return slots;
    }

    @Override
    public void released(String executionId) {
      holdSeconds =
          executionId.equals(lastReleased)
              ? Math.min(LONGEST_HOLD_SECONDS, Math.max(1, 2 * holdSeconds))
              : 1;
      lastReleased = executionId;
    }

    /** The long poll of an idle lane would keep the limit from the busy ones. */
    @Override
    public boolean mayPrefetch() {
      return demand == Demand.BUSY;
    }

    @Override
    public void beginHeldLeases() {
      synchronized (SharedSlots.this) {
        withHeldLeases.add(this);
      }
    }

    @Override
    public boolean takeForHeldLease(long timeoutNanos) throws InterruptedException {
      return acquire(this, Purpose.LEASE, 1, timeoutNanos) > 0;
    }

    @Override
    public void endHeldLeases() {
      synchronized (SharedSlots.this) {
        withHeldLeases.remove(this);
        SharedSlots.this.notifyAll();
      }
    }

    @Override
    public void give(int count) {
      release(group, count, count);
    }

    @Override
    public void handlerLeft() {
      release(group, 1, 0);
    }

    @Override
    public void close() {
      closeAll();
    }
  }
}
