package io.scheduleddb.web;

import static io.scheduleddb.web.WatchedSchedule.LONG_LEASE;
import static io.scheduleddb.web.WatchedSchedule.Target.CALLBACK;
import static io.scheduleddb.web.WatchedSchedule.Target.WEBHOOK;
import static io.scheduleddb.web.WatchedSchedule.Target.WORKER;

import io.scheduleddb.web.WatchedSchedule.Target;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// What users and handlers do to a [WatchedSchedule], from 25 minutes before its first scheduled
/// time. A situation with a [Cause] stops the work, and the others are correct use.
enum Situation {
  PAUSED_QUEUE(new Cause("blocked", "which is paused: migration", "queue", "paused")) {
    @Override
    void begin(WatchedSchedule it) {
      it.create("");
      it.send(200, "POST", "/queues/q/pause", "{'reason':'migration'}");
    }
  },
  RATE_LIMIT(new Cause("blocked", "which has a rate limit of 1", "queue", "rate")) {
    @Override
    void begin(WatchedSchedule it) {
      it.queue("{'rate':{'starts':1,'per':'59m'}}");
      it.backlog("");
      it.create("");
    }
  },
  CONCURRENCY_LIMIT(new Cause("blocked", "at its concurrency limit of 1", "queue", "concurrency")) {
    @Override
    void begin(WatchedSchedule it) {
      it.queue("{'concurrency':1}");
      it.occupy(1, "q", "", "w2", "'other'");
      it.create("");
    }
  },
  HELD_KEY(new Cause("blocked", "concurrency_key \"k\"", "queue", "keys")) {
    @Override
    void begin(WatchedSchedule it) {
      it.occupy(1, "q", ",'concurrency_key':'k'", "w2", "'other'");
      it.create(",'concurrency_key':'k'");
    }
  },
  THROTTLED_QUEUE(new Cause("blocked", "has throttled until", "queue", "held")) {
    @Override
    void begin(WatchedSchedule it) {
      it.occupy(60, "q", "", "w2", "'other'");
      it.create("");
    }

    @Override
    void step(WatchedSchedule it, int step) {
      it.report(it.held.removeLast(), "fail", "{'rate_limited':true,'retry_after':'45m'}");
      super.step(it, step);
    }
  },
  CONCURRENCY_QUOTA(new Cause("blocked", "at its concurrency quota", "capacity", "quota"), WORKER) {
    @Override
    void begin(WatchedSchedule it) {
      it.send(200, "PUT", "", "{'concurrency':1}");
      it.occupy(1, "elsewhere", "", "w2", "'other'");
      it.create("");
    }
  },
  RATE_QUOTA_OF_LEASES(
      new Cause("blocked", "at its call_rate quota", "capacity", "quota"), WORKER) {
    @Override
    void begin(WatchedSchedule it) {
      it.send(200, "PUT", "", "{'call_rate':{'starts':1,'per':'59m'}}");
      it.backlog("");
      it.create("");
    }
  },
  RATE_QUOTA_OF_CALLS(
      new Cause("blocked", "the quota of its namespace", "capacity", null), WEBHOOK, CALLBACK) {
    @Override
    void begin(WatchedSchedule it) {
      RATE_QUOTA_OF_LEASES.begin(it);
    }
  },
  NO_WORKER(
      new Cause("no_worker", "a worker with the handler \"h\"", "worker", "no_worker"), WORKER) {
    @Override
    void step(WatchedSchedule it, int step) {}
  },
  RENAMED_HANDLER(NO_WORKER.cause, WORKER) {
    @Override
    void begin(WatchedSchedule it) {
      it.occupy(1, "q", "", "w", "'other'");
      it.create("");
    }

    @Override
    void step(WatchedSchedule it, int step) {}
  },
  BUSY_WORKER(new Cause("overdue", "its workers are busy", "worker", "workers_busy"), WORKER) {
    @Override
    void begin(WatchedSchedule it) {
      it.occupy(1, "q", "", "w", "'h','other'");
      it.create("");
    }

    @Override
    void step(WatchedSchedule it, int step) {}
  },
  HIGHER_PRIORITIES(BUSY_WORKER.cause, WORKER) {
    @Override
    void begin(WatchedSchedule it) {
      it.queue("{'strict_priority':true}");
      it.create("");
    }

    @Override
    void step(WatchedSchedule it, int step) {
      it.held.forEach(token -> it.report(token, "complete", ""));
      it.held.clear();
      it.occupy(1, "q", ",'priority':9", "w", "'h','other'");
    }
  },
  ENDLESS_SNOOZING(new Cause("blocked", "is still snoozing", null, null), WORKER) {
    @Override
    void handle(WatchedSchedule it, String token) {
      it.report(token, "suspend", "{'delay':'5h'}");
    }
  },
  ENDLESS_RETRIES(new Cause("failing", "the last error was", null, null)) {
    @Override
    void begin(WatchedSchedule it) {
      it.create(
          ",'retry':{'max_attempts':100,'initial_backoff':'29m','max_backoff':'29m','jitter':'none','until_next_execution':false}");
      if (it.target == WEBHOOK) {
        it.scheduler().receiver.respondTo(it.namespace + "/a", 503, null);
      }
    }

    @Override
    void handle(WatchedSchedule it, String token) {
      it.report(token, "fail", "{'error':'no database'}");
    }
  },
  CHILD_WITHOUT_WORKER(new Cause("no_worker", "the handler \"missing\"", null, null), WORKER) {
    @Override
    void handle(WatchedSchedule it, String token) {
      it.awaitChildren(token, ",'timeout':'7d'", "'queue':'q','handler':'missing'");
    }
  },
  /// This and the next three have the default timeout, which such obstacles extend.
  CHILD_IN_PAUSED_QUEUE(new Cause("blocked", "is waiting for its child", null, null), WORKER) {
    @Override
    void begin(WatchedSchedule it) {
      it.send(201, "PUT", "/queues/c", "{'paused':true}");
      it.create("");
    }

    @Override
    void handle(WatchedSchedule it, String token) {
      it.awaitChildren(token, "", "'queue':'c'" + WEBHOOK.fields);
    }
  },
  LAST_CHILD_IN_PAUSED_QUEUE(CHILD_IN_PAUSED_QUEUE.cause, WORKER) {
    @Override
    void begin(WatchedSchedule it) {
      CHILD_IN_PAUSED_QUEUE.begin(it);
    }

    @Override
    void handle(WatchedSchedule it, String token) {
      it.awaitChildren(token, "", "'queue':'q'" + WEBHOOK.fields, "'queue':'c'" + WEBHOOK.fields);
    }
  },
  CHILD_IN_FULL_QUEUE(CHILD_IN_PAUSED_QUEUE.cause, WORKER) {
    @Override
    void begin(WatchedSchedule it) {
      it.send(201, "PUT", "/queues/c", "{'concurrency':1}");
      it.occupy(1, "c", "", "w2", "'other'");
      it.create("");
    }

    @Override
    void handle(WatchedSchedule it, String token) {
      CHILD_IN_PAUSED_QUEUE.handle(it, token);
    }
  },
  CHILD_BEHIND_HELD_KEY(new Cause("blocked", "concurrency_key \"k\"", null, null), WORKER) {
    @Override
    void begin(WatchedSchedule it) {
      it.occupy(1, "q", ",'concurrency_key':'k'", "w2", "'other'");
      it.create("");
    }

    @Override
    void handle(WatchedSchedule it, String token) {
      it.awaitChildren(token, "", "'queue':'q','handler':'h','concurrency_key':'k'");
    }
  },
  PREDECESSOR_BEYOND_DEADLINE(new Cause("overdue", "its predecessor \"p\"", null, null)) {
    @Override
    void begin(WatchedSchedule it) {
      createPredecessor(it);
      it.create("'after':['p']", ",'overdue_after':'5h'");
    }

    @Override
    void step(WatchedSchedule it, int step) {
      if (step < AFTER_A_DAY) {
        SLOW_PREDECESSOR.step(it, step);
      }
    }
  },

  UNEVENTFUL(null),
  SLOW_CALL(null, WEBHOOK) {
    @Override
    void begin(WatchedSchedule it) {
      it.scheduler().callsTake("https://example.com/", Duration.ofMinutes(55));
      it.create("");
    }
  },
  /// It runs for over a day, and then waits for a deployment.
  SLOW_LEASE(null, WORKER, CALLBACK) {
    @Override
    void handle(WatchedSchedule it, String token) {
      if (it.started == 1) {
        it.held.add(token);
      } else {
        it.finish(token);
      }
    }

    @Override
    void step(WatchedSchedule it, int step) {
      if (step != AFTER_A_DAY) {
        super.step(it, step);
      } else if (it.target == WORKER) {
        it.report(it.held.removeLast(), "release", "{}");
      } else {
        it.finish(it.held.removeLast());
      }
    }
  },
  LONG_SLEEP(null, WORKER) {
    @Override
    void handle(WatchedSchedule it, String token) {
      suspendOnce(it, token, "{'name':'nap','delay':'1510m'}");
    }
  },
  LONG_WAIT_FOR_EVENT(null, WORKER) {
    @Override
    void handle(WatchedSchedule it, String token) {
      suspendOnce(it, token, "{'event':'approval','timeout':'1510m'}");
    }
  },
  /// One child ends every half hour.
  MANY_CHILDREN(null, WORKER) {
    @Override
    void handle(WatchedSchedule it, String token) {
      if (it.started == 1) {
        it.report(
            token,
            "children",
            IntStream.range(0, AFTER_A_DAY)
                .mapToObj(i -> "{'key':'" + i + "','queue':'q','handler':'h'}")
                .collect(Collectors.joining(",", "{'name':'g','jobs':[", "]}")));
      }
      suspendOnce(it, token, "{'children':'g'}");
    }
  },
  SLOW_PREDECESSOR(null) {
    @Override
    void begin(WatchedSchedule it) {
      createPredecessor(it);
      it.create("'after':['p']", "");
    }

    @Override
    void step(WatchedSchedule it, int step) {
      if (step == AFTER_A_DAY) {
        it.report(it.held.removeLast(), "complete", "");
      }
      if (it.held.isEmpty()) {
        for (JsonObject lease : it.poll("up", "w2", "'other'", 1)) {
          if (step < AFTER_A_DAY) {
            it.held.add(lease.getString("token"));
          } else {
            it.report(lease.getString("token"), "complete", "");
          }
        }
      }
      super.step(it, step);
    }
  },
  OWN_DELAY(null) {
    @Override
    void begin(WatchedSchedule it) {
      it.send(201, "PUT", "/jobs/p", "{" + it.period.field + HealthFixture.WEBHOOK + "}");
      it.create("'after':['p'],'delay':'25h'", "");
    }
  },
  BRIEFLY_PAUSED_QUEUE(null) {
    @Override
    void step(WatchedSchedule it, int step) {
      if (step == 0 || step == 2) {
        it.send(200, "POST", step == 0 ? "/queues/q/pause" : "/queues/q/resume", "");
      }
      super.step(it, step);
    }
  },
  PAUSED_JOB(null) {
    @Override
    void step(WatchedSchedule it, int step) {
      if (step == 0) {
        it.send(200, "POST", "/jobs/a/pause", "{'misfire_policy':'fire_last'}");
      } else if (step == AFTER_A_DAY) {
        it.send(200, "POST", "/jobs/a/resume", "");
      }
      super.step(it, step);
    }
  };

  /// The step, of half an hour each, at which correct slow work ends.
  static final int AFTER_A_DAY = 51;

  /// What the manual promises for a situation.
  ///
  /// @param text a part of the notification
  /// @param waitingFor that of the first execution, or null if it doesn't wait throughout
  /// @param queueCode the first obstacle of its queue, or null if that isn't the cause
  record Cause(
      String reason, String text, @Nullable String waitingFor, @Nullable String queueCode) {}

  @SuppressWarnings("ImmutableEnumChecker") // The record is immutable.
  final @Nullable Cause cause;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  final List<Target> targets;

  Situation(@Nullable Cause cause, Target... targets) {
    this.cause = cause;
    this.targets = List.of(targets.length == 0 ? Target.values() : targets);
  }

  /// Returns whether correct work is so slow that a schedule loses a time and has no outcome for a
  /// day. A dependent notices that only when it loses another time.
  boolean outlasts(WatchedSchedule.Period period) {
    return switch (this) {
      case SLOW_LEASE, LONG_SLEEP, LONG_WAIT_FOR_EVENT, MANY_CHILDREN ->
          period == WatchedSchedule.Period.HOURLY || period == WatchedSchedule.Period.NIGHTLY;
      case SLOW_PREDECESSOR -> period == WatchedSchedule.Period.HOURLY;
      default -> false;
    };
  }

  /// Returns whether a one-time job is reported, although only it has a rule.
  boolean stopsOneTimeJob() {
    return switch (this) {
      case NO_WORKER, RENAMED_HANDLER, ENDLESS_RETRIES, PREDECESSOR_BEYOND_DEADLINE -> true;
      default -> false;
    };
  }

  void begin(WatchedSchedule it) {
    it.create("");
  }

  /// Acts once every half hour.
  void step(WatchedSchedule it, int step) {
    if (it.target == WORKER) {
      it.work(token -> handle(it, token));
    }
  }

  /// Acts as the handler of the job, which has a lease.
  void handle(WatchedSchedule it, String token) {
    it.finish(token);
  }

  private static void createPredecessor(WatchedSchedule it) {
    it.send(
        201,
        "PUT",
        "/jobs/p",
        "{" + it.period.field + ",'queue':'up','handler':'other'" + LONG_LEASE + "}");
  }

  private static void suspendOnce(WatchedSchedule it, String token, String body) {
    if (it.started == 1) {
      it.report(token, "suspend", body);
    } else {
      it.finish(token);
    }
  }
}
