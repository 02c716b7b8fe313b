package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.checker.History.Cancel;
import io.scheduleddb.testkit.checker.History.Create;
import io.scheduleddb.testkit.checker.History.Kind;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.ClusterClient;
import io.scheduleddb.testkit.cluster.ClusterClient.Reached;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One client of a cluster. It creates one-time and recurring jobs that are due soon, cancels some,
/// and records the responses. Its choices come from its seed. Not thread-safe.
final class Workload {
  /// How far ahead jobs can be due, in milliseconds.
  private static final int HORIZON = 5_000;

  private static final Duration INTERVAL = Duration.ofSeconds(2);

  /// The maximum number of active recurring jobs. Without a limit, the load would keep growing.
  private static final int MAX_RECURRING = 8;

  /// How long after its due time a one-time job may still be chosen for cancellation, because its
  /// call may still be in flight.
  private static final Duration CANCEL_WINDOW = Duration.ofSeconds(1);

  private final String name;
  private final ClusterClient clusterClient;
  private final String webhookUrl;
  private final Random random;
  private final Consumer<String> created;
  final List<Create> creates = new ArrayList<>();
  final List<Cancel> cancels = new ArrayList<>();
  private final List<Create> open = new ArrayList<>();
  private int count;
  final ClientFailures failures = new ClientFailures();

  /// Creates a client. It passes the ID of each job that was or may have been created to `created`.
  Workload(
      String name,
      ClusterClient clusterClient,
      String webhookUrl,
      long seed,
      Consumer<String> created) {
    this.name = name;
    this.clusterClient = clusterClient;
    this.webhookUrl = webhookUrl;
    this.random = new Random(seed);
    this.created = created;
  }

  /// Sends a request every `pause` until `over` is released.
  void run(Duration pause, CountDownLatch over) throws InterruptedException {
    while (!over.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
      int choice = random.nextInt(100);
      Instant ended = Instant.now().minus(CANCEL_WINDOW);
      open.removeIf(each -> each.interval() == null && each.due().isBefore(ended));
      List<Create> recurring = open.stream().filter(each -> each.interval() != null).toList();
      if (recurring.size() > MAX_RECURRING) {
        open.remove(recurring.getFirst());
        cancel(recurring.getFirst());
      } else if (choice < 15 && !open.isEmpty()) {
        cancel(open.remove(random.nextInt(open.size())));
      } else {
        create(choice < 20 ? INTERVAL : null);
      }
    }
  }

  /// Cancels all remaining recurring jobs, retrying until the result is known.
  void cancelRecurring(Instant deadline) throws InterruptedException {
    for (Create create : creates) {
      while (create.interval() != null && create.kind() != Kind.FAIL && !isCancelled(create)) {
        if (cancel(create) == 404) {
          break;
        }
        if (Instant.now().isAfter(deadline)) {
          throw new IllegalStateException(
              "job " + create.job() + " can't be cancelled: " + failures);
        }
      }
    }
  }

  private boolean isCancelled(Create create) {
    return cancels.stream()
        .anyMatch(cancel -> cancel.job().equals(create.job()) && cancel.kind() == Kind.OK);
  }

  private void create(@Nullable Duration interval) throws InterruptedException {
    String job = name + "-" + count++;
    Instant due = Instant.now().plusMillis(random.nextInt(HORIZON)).truncatedTo(ChronoUnit.MILLIS);
    String when =
        interval == null
            ? "\"timestamp\":\"" + due + '"'
            : "\"interval\":\"" + interval + "\",\"anchor\":\"" + due + '"';
    String body =
        "{\"id\":\"%s\",%s,\"webhook_url\":\"%s\",\"payload\":{\"n\":%d}}"
            .formatted(job, when, webhookUrl, count);
    Kind kind = kind(post("/jobs", body, job));
    Create create = new Create(job, due, interval, Instant.now(), kind);
    creates.add(create);
    if (kind != Kind.FAIL) {
      created.accept(job);
    }
    if (kind == Kind.OK) {
      open.add(create);
    }
  }

  private int cancel(Create create) throws InterruptedException {
    Instant requestedAt = Instant.now();
    Reached reached = post("/jobs/" + create.job() + "/cancel", "{}", create.job());
    Response response = reached.response();
    boolean certain = response.isOk() && !response.body().contains("in_flight");
    cancels.add(new Cancel(create.job(), requestedAt, Instant.now(), kind(reached), certain));
    return response.status();
  }

  private Reached post(String path, String body, String job) throws InterruptedException {
    Reached reached = clusterClient.send("POST", path, body, random);
    failures.note(reached, job);
    return reached;
  }

  private static Kind kind(Reached reached) {
    int status = reached.response().status();
    if (reached.response().isOk()) {
      return Kind.OK;
    }
    return status < 500 && reached.certain() ? Kind.FAIL : Kind.INFO;
  }
}
