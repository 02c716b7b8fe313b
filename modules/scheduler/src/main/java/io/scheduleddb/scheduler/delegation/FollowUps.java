package io.scheduleddb.scheduler.delegation;

import java.util.ArrayList;
import java.util.List;

/// Callbacks that are collected under a lock and run after it is released.
final class FollowUps {
  private final List<Runnable> tasks = new ArrayList<>();

  void add(Runnable task) {
    tasks.add(task);
  }

  void run() {
    tasks.forEach(Runnable::run);
  }
}
