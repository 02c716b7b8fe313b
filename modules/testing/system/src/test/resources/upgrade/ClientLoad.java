import io.scheduleddb.client.Execution;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobChange;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.OverlapPolicy;
import io.scheduleddb.client.QueueLimits;
import io.scheduleddb.client.RetryPolicy;
import io.scheduleddb.client.ScheduledDbClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * An application that uses only the Java client's API of release 1.0. The arguments are its name,
 * the receiver's URL and the nodes' URLs. See ReleasedClients.
 */
public class ClientLoad {
  private static final Duration SOON = Duration.ofSeconds(1);

  private final String name;
  private final String receiver;
  private final ScheduledDbClient client;
  private final Jobs jobs;
  private final List<String> completing = new ArrayList<>();
  private final List<String> failing = new ArrayList<>();

  private ClientLoad(String[] args) {
    name = args[0];
    receiver = args[1];
    client = ScheduledDbClient.of(Arrays.copyOfRange(args, 2, args.length));
    jobs = client.jobs();
  }

  public static void main(String[] args) throws InterruptedException {
    ClientLoad load = new ClientLoad(args);
    for (int round = 0; !Files.exists(Path.of("stop")); round++) {
      load.createOneTimeJobs(load.name + "-" + round);
      load.controlRecurringJob(load.name + "-" + round + "-recurring");
      System.out.println("round");
      Thread.sleep(1000);
    }
    load.checkOutcomes();
  }

  private void createOneTimeJobs(String id) {
    client.queues().set(name, new QueueLimits().concurrency(2).rate(50, Duration.ofSeconds(1)));
    // The current client combines these into a batch if the node supports that.
    List<CompletableFuture<Job>> concurrent = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      concurrent.add(jobs.async().create(completing(id + "-concurrent-" + i)));
    }
    concurrent.forEach(CompletableFuture::join);

    NewJob queued = completing(id + "-queued").queue(name).concurrencyKey("key").priority(7);
    NewJob notifying = completing(id + "-notifying").onSuccess(receiver + "/notified");
    expect(0, jobs.createAll(List.of(queued, notifying)).refused());

    jobs.create(NewJob.in(Duration.ofHours(1)).id(id + "-moved").webhookUrl(receiver + "/"));
    // A timestamp is safe to retry even with a client or a node of 1.0. A delay is not.
    NewJob moved = completing(NewJob.at(Instant.now().plus(SOON)), id + "-moved");
    jobs.replace(id + "-moved", moved.overlapPolicy(OverlapPolicy.QUEUE));

    failing.add(id + "-failing");
    jobs.create(
        NewJob.in(SOON)
            .id(id + "-failing")
            .webhookUrl(receiver + "/broken")
            .retry(new RetryPolicy().maxAttempts(2).initialBackoff(Duration.ofMillis(100)))
            .onFailure(receiver + "/notified"));
    // Its outcome may be unknown after a change of leader, but the replicas must agree on it.
    jobs.create(NewJob.in(SOON).id(id + "-at-most-once").webhookUrl(receiver + "/").atMostOnce());
  }

  private NewJob completing(String id) {
    return completing(NewJob.in(SOON), id);
  }

  private NewJob completing(NewJob job, String id) {
    completing.add(id);
    System.out.println("expect " + id);
    return job.id(id).webhookUrl(receiver + "/").label("program", name);
  }

  private void controlRecurringJob(String id) {
    jobs.create(
        NewJob.every(SOON).id(id).webhookUrl(receiver + "/").overlapPolicy(OverlapPolicy.QUEUE));
    jobs.trigger(id);
    jobs.change(id, new JobChange().payload(Map.of("text", "changed")));
    expect(JobStatus.PAUSED, jobs.pause(id).status());
    jobs.resume(id);
    expect(Map.of("text", "changed"), jobs.get(id).payload());
    jobs.cancel(id);
  }

  private void checkOutcomes() throws InterruptedException {
    for (String id : completing) {
      expect(List.of(Outcome.COMPLETED), outcomes(id));
    }
    for (String id : failing) {
      expect(List.of(Outcome.FAILED), outcomes(id));
    }
    expect((long) completing.size(), jobs.list(new JobFilter().label("program", name)).count());
  }

  private List<Outcome> outcomes(String id) throws InterruptedException {
    while (jobs.get(id).lastOutcome().isEmpty()) {
      Thread.sleep(100);
    }
    return jobs.executions(id).map(Execution::outcome).map(it -> it.orElseThrow()).toList();
  }

  private static void expect(Object expected, Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new AssertionError("expected " + expected + ", but got " + actual);
    }
  }
}
