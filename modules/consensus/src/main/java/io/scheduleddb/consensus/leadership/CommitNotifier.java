package io.scheduleddb.consensus.leadership;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Sends followers the leader's commit index immediately, when something on them waits for it.
/// Otherwise they learn it after a [CommitDelay]. Does nothing on a follower. Thread-safe and
/// non-blocking.
public final class CommitNotifier {
  private final Map<String, Follower> followers = new ConcurrentHashMap<>();

  /// The sender of the log to one follower.
  @FunctionalInterface
  public interface Follower {
    /// Sends the current commit index immediately, and every later one during `span`.
    void sendCommits(Duration span);
  }

  public void add(String peer, Follower follower) {
    followers.put(peer, follower);
  }

  public void remove(String peer, Follower follower) {
    followers.remove(peer, follower);
  }

  /// Notifies the follower with this peer ID, if there is one, now and during `span`.
  public void notifyFollower(String peer, Duration span) {
    Follower follower = followers.get(peer);
    if (follower != null) {
      follower.sendCommits(span);
    }
  }

  public void notifyAllFollowers() {
    followers.values().forEach(follower -> follower.sendCommits(Duration.ZERO));
  }
}
