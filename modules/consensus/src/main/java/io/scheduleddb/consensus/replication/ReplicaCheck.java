package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.log.DamagedReplicaException;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.consensus.codec.PeerMessages.Content;
import io.scheduleddb.consensus.logfile.CopyMark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Checks that this replica is intact and equal to the others.
///
/// A command in the log makes every replica freeze its content at that index. In the background,
/// each verifies its checksums and then computes a digest, and the leader compares the digests. A
/// replica that is damaged, or that differs from a majority, ends its process and is rebuilt.
///
/// A replica is considered wrong only if a majority of independent replicas disagrees with it. A
/// damaged replica reports no digest, and a store that was copied from another node doesn't count
/// toward a majority until a check has found all voters equal ([CopyMark]). Without such a majority
/// no node stops, and the leader reports the difference. Digests of different schemas, as during an
/// upgrade, aren't compared.
public final class ReplicaCheck {
  private final FatalErrors failure;
  private final CopyMark copy;
  private final Telemetry.Log telemetry;
  private final AtomicBoolean busy = new AtomicBoolean();
  private final AtomicLong reportedIndex = new AtomicLong();
  private volatile Content latest = Content.NONE;
  private volatile Content majority = Content.NONE;

  public ReplicaCheck(FatalErrors failure, CopyMark copy, Telemetry.Log telemetry) {
    this.failure = failure;
    this.copy = copy;
    this.telemetry = telemetry;
  }

  /// Checks the content on a separate thread. Does nothing if another check is still running.
  void look(FrozenState frozen) {
    if (!busy.compareAndSet(false, true)) {
      frozen.close();
      return;
    }
    Thread.ofPlatform().name("content-check").daemon().start(() -> hash(frozen));
  }

  private void hash(FrozenState frozen) {
    long start = System.nanoTime();
    try (frozen) {
      frozen.verify();
      latest = new Content(frozen.position().index(), frozen.schema(), frozen.hash(), copy.isSet());
      telemetry.verified(Duration.ofNanos(System.nanoTime() - start));
    } catch (RuntimeException | Error e) {
      failure.fail("cannot read the store for a content check", e);
    } finally {
      busy.set(false);
    }
  }

  /// Returns this replica's newest digest.
  public Content latest() {
    return latest;
  }

  /// Determines, on the leader, the digest of the majority, and compares this replica with it.
  ///
  /// @param others the digests of the other voters
  /// @param voters the number of voters, including this node
  public void compare(Collection<Content> others, int voters) {
    List<Content> all = new ArrayList<>(others);
    all.add(latest);
    majority = majority(all, voters);
    report(all);
    agreed(majority);
  }

  static Content majority(List<Content> digests, int voters) {
    for (Content one : digests) {
      List<Content> same = digests.stream().filter(one::matches).toList();
      long independent = same.stream().filter(each -> !each.provisional()).count();
      if (same.size() >= voters || 2 * independent > voters) {
        return new Content(one.index(), one.schema(), one.hash(), same.size() < voters);
      }
    }
    return Content.NONE;
  }

  private void report(List<Content> digests) {
    long index =
        digests.stream()
            .filter(one -> digests.stream().anyMatch(other -> differ(one, other)))
            .mapToLong(Content::index)
            .max()
            .orElse(0);
    telemetry.replicasDiffer(index > 0);
    if (index > reportedIndex.getAndAccumulate(index, Math::max)) {
      Event.of("replicas-differ")
          .with("index", index)
          .warn("the replicas differ; compare `content` in /debug/cluster of each node");
    }
  }

  private static boolean differ(Content one, Content other) {
    return one.isComparableTo(other) && !one.matches(other);
  }

  /// Returns the majority's digest from the last comparison, or [Content#NONE] if it is unknown.
  public Content majority() {
    return majority;
  }

  /// Discards the comparisons of an earlier term.
  public void forget() {
    majority = Content.NONE;
    telemetry.replicasDiffer(false);
  }

  /// Compares this replica with the majority's digest, and ends the process if they differ.
  public void agreed(Content agreed) {
    Content own = latest;
    if (differ(own, agreed)) {
      failure.fail(
          "this replica differs from the majority",
          new DamagedReplicaException(
              "at index %d this replica has the digest %s, but the majority has %s"
                  .formatted(own.index(), own.hash(), agreed.hash())));
    } else if (own.provisional() && own.matches(agreed) && !agreed.provisional()) {
      copy.confirm(own.index());
    }
  }
}
