package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The job `a` in a namespace of its own, with its user, its handlers and the receiver of its
/// notifications. It records only what those see. Bodies use `'` for `"`.
final class WatchedSchedule {
  /// Lets a lease last for days with few heartbeats.
  static final String LONG_LEASE = ",'work_timeout':'30d','heartbeat_timeout':'24h'";

  enum Target {
    WEBHOOK(HealthFixture.WEBHOOK + ",'timeout':'1h'"),
    CALLBACK(HealthFixture.WEBHOOK + ",'completion':'callback'" + LONG_LEASE),
    WORKER(",'handler':'h'" + LONG_LEASE);

    final String fields;

    Target(String fields) {
      this.fields = fields;
    }
  }

  /// Each is first due at 05:25 on January 2.
  enum Period {
    HOURLY("25 * * * *"),
    NIGHTLY("25 5 * * *"),
    MONTHLY("25 5 2 * *"),
    ONCE(null);

    final String field;

    Period(@Nullable String cron) {
      field =
          cron == null ? "'timestamp':'2026-01-02T05:25:00Z'" : "'cron_expression':'" + cron + "'";
    }
  }

  record Notice(Instant seenAt, JsonObject body) {}

  final Target target;
  final Period period;
  final String namespace;
  final List<Notice> notices = new ArrayList<>();

  /// The leases that its handlers keep alive.
  final List<String> held = new ArrayList<>();

  /// How often a handler has begun and finished the work of `a`.
  int started;

  int finished;

  /// When its handler began to wait for children, or null.
  @Nullable Instant suspendedAt;

  private final HttpWorker http;

  WatchedSchedule(HttpWorker http, Target target, Period period) {
    this.http = http;
    this.target = target;
    this.period = period;
    namespace = (target + "-" + period).toLowerCase(Locale.ROOT);
    http.send(201, "PUT", "/namespaces/" + namespace, "{}");
  }

  InProcessScheduler scheduler() {
    return http.client().server().scheduler;
  }

  JsonObject get(String path) {
    return http.get("/namespaces/" + namespace + path);
  }

  void send(int status, String method, String path, String body) {
    http.send(status, method, "/namespaces/" + namespace + path, body);
  }

  void queue(String settings) {
    send(201, "PUT", "/queues/q", settings);
  }

  /// Creates the job `a` on its schedule.
  void create(String fields) {
    create(period.field + fields, "");
  }

  void create(String fields, String rule) {
    if (target == Target.CALLBACK) {
      scheduler().receiver.respondTo(namespace + "/a", 202, null);
    }
    String onFailure = "{'url':'" + HealthFixture.ALARMS + namespace + "'" + rule + "}";
    send(
        201,
        "PUT",
        "/jobs/a",
        "{" + fields + target.fields + ",'queue':'q','on_failure':" + onFailure + "}");
  }

  /// Creates one-time jobs that are due.
  void enqueue(int count, String queue, String fields) {
    String job = "{'delay':'0s','queue':'" + queue + "'" + fields + "}";
    send(200, "POST", "/jobs/batch", "[" + String.join(",", Collections.nCopies(count, job)) + "]");
    scheduler().settle();
  }

  /// Creates one-time jobs that the handlers of `a` finish as fast as they can.
  void backlog(String fields) {
    enqueue(30, "q", (target == Target.WORKER ? target : Target.WEBHOOK).fields + fields);
  }

  /// Lets a worker with some handlers start one-time jobs, which it doesn't finish.
  void occupy(int count, String queue, String fields, String worker, String handlers) {
    enqueue(count, queue, ",'handler':'other'" + LONG_LEASE + fields);
    List<JsonObject> leases = poll(queue, worker, handlers, count);
    assertEquals(count, leases.size());
    leases.forEach(lease -> held.add(lease.getString("token")));
  }

  List<JsonObject> poll(String queue, String worker, String handlers, int max) {
    String request =
        "{'worker':'%s','handlers':[%s],'max':%d,'wait':'0s','resumable':true}"
            .formatted(worker, handlers, max);
    return http.send(
            200, "POST", "/namespaces/" + namespace + "/queues/" + queue + "/leases", request)
        .getJsonArray("leases")
        .getValuesAs(JsonObject.class);
  }

  void report(String token, String action, String body) {
    send(200, "POST", "/leases/" + token + "/" + action, body);
  }

  /// Lets the worker of `a` take one job, and passes a lease of `a` to `handler`.
  void work(Consumer<String> handler) {
    for (JsonObject lease : poll("q", "w", "'h'", 1)) {
      if (lease.getString("job_id").equals("a")) {
        started++;
        handler.accept(lease.getString("token"));
      } else {
        report(lease.getString("token"), "complete", "");
      }
    }
  }

  /// Creates a child from each set of fields, and suspends with the fields of `wait`.
  void awaitChildren(String token, String wait, String... children) {
    report(
        token,
        "children",
        IntStream.range(0, children.length)
            .mapToObj(i -> "{'key':'" + i + "'," + children[i] + "}")
            .collect(Collectors.joining(",", "{'name':'g','jobs':[", "]}")));
    report(token, "suspend", "{'children':'g'" + wait + "}");
    suspendedAt = scheduler().now();
  }

  void finish(String token) {
    report(token, "complete", "");
    finished++;
  }

  /// Takes a call that its receiver has accepted, and passes a callback of `a` to `handler`.
  void receive(Delivery call, Consumer<String> handler) {
    if (call.job().isNotification()) {
      try (JsonReader body =
          Json.createReader(new StringReader(String.valueOf(call.target().payload())))) {
        JsonObject notice = body.readObject();
        // Dropped times are reported whether or not the job is stuck.
        if (!notice.getString("event").equals("missed")) {
          notices.add(new Notice(scheduler().now(), notice));
        }
      }
    } else if (call.job().name().equals("a")) {
      started++;
      if (call.callback() == null) {
        finished++;
      } else {
        handler.accept(call.callback().url().replaceFirst(".*/", ""));
      }
    }
  }

  @Override
  public String toString() {
    return namespace;
  }
}
