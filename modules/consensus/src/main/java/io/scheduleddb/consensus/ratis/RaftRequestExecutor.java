package io.scheduleddb.consensus.ratis;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/// Runs incoming Raft requests. A follower that keeps up handles them on Netty's event loop, which
/// saves two thread switches for each message. There, a request waits at most for the local disk.
/// In other states it could wait for Ratis' threads, which need the event loop, or for room in the
/// log's queue, so it gets a thread of its own.
final class RaftRequestExecutor implements Executor {
  private final Executor threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().name("raft-request").daemon().factory());
  private volatile RaftServer.@Nullable Division division;

  /// Sets the group whose state decides, once its log is open.
  void watch(RaftServer.Division started) {
    division = started;
  }

  @Override
  public void execute(Runnable request) {
    if (keepsUp()) {
      request.run();
    } else {
      threads.execute(request);
    }
  }

  private boolean keepsUp() {
    RaftServer.Division group = division;
    if (group == null || !group.getInfo().isFollower()) {
      return false;
    }
    RaftLog log = group.getRaftLog();
    try {
      return log.getFlushIndex() + 1 >= log.getNextIndex();
    } catch (IllegalStateException _) {
      return false; // The log was closed.
    }
  }
}
