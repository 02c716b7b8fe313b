import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.Worker;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Runs workers on command, as HostProcess describes. It must compile with 1.5 and later. */
final class Host {
  static final ScheduledDbClient CLIENT = ScheduledDbClient.of(System.getenv("SCHEDULED_DB_URL"));

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  static final class Unavailable extends Exception {
    private static final long serialVersionUID = 1L;

    public Unavailable(String message) {
      super(message);
    }
  }

  private Host() {}

  /** Calls the test's EffectService. */
  static void call(JobContext job, String effect)
      throws IOException, InterruptedException, Unavailable {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(job.payload(String.class)))
            .POST(HttpRequest.BodyPublishers.ofString(effect))
            .build();
    if (HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() != 204) {
      throw new Unavailable(effect + " is unavailable");
    }
  }

  /** Calls the service in a step that is named after its effect. */
  static void step(JobContext job, String effect) throws Exception {
    job.step(effect, () -> call(job, effect));
  }

  static void serve(Map<String, WorkHandler> handlers) throws Exception {
    var commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    Map<String, Worker> workers = new HashMap<>();
    for (String line; (line = commands.readLine()) != null; ) {
      String[] words = line.split(" ");
      if (words[0].equals("start")) {
        Worker.Builder builder =
            CLIENT.worker(words[1]).shutdownTimeout(Duration.ofSeconds(Long.parseLong(words[2])));
        if (!words[3].equals("0")) {
          builder.concurrency(1).prefetch(Integer.parseInt(words[3]));
        }
        handlers.forEach(builder::handle);
        workers.put(words[1], builder.start());
      } else {
        stop(words[1], workers.remove(words[1]));
      }
    }
    System.exit(0);
  }

  private static void stop(String queue, Worker worker) throws InterruptedException {
    Thread closing =
        new Thread(() -> {
          worker.close();
          System.out.println("[stopped " + queue + "]");
        });
    closing.start();
    // The shutdown has begun once close() waits for the handlers.
    while (closing.isAlive() && closing.getState() != Thread.State.TIMED_WAITING) {
      closing.join(1);
    }
    System.out.println("[stopping " + queue + "]");
  }
}
