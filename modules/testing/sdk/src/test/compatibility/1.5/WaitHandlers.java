import io.scheduleddb.client.EventResult;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.WorkHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Handlers with loops, events and parallel branches. Never adapt them to a later library. */
final class WaitHandlers {
  private static final Duration DAY = Duration.ofDays(1);

  static Map<String, WorkHandler> all() {
    Map<String, WorkHandler> handlers = StepHandlers.all();
    handlers.put("lessons", WaitHandlers::lessons);
    handlers.put("approval", WaitHandlers::approval);
    handlers.put("deadline", WaitHandlers::deadline);
    handlers.put("branches", WaitHandlers::branches);
    return handlers;
  }

  private static void lessons(JobContext job) throws Exception {
    for (String lesson : List.of("a", "b")) {
      job.step("send", () -> Host.call(job, lesson));
      job.sleep("night", DAY);
    }
  }

  private static void approval(JobContext job) throws Exception {
    Host.step(job, "ask");
    EventResult<String> answer = job.waitForEvent("answer", String.class, DAY);
    Host.step(job, answer.isTimedOut() ? "expire" : answer.value());
  }

  private static void deadline(JobContext job) throws Exception {
    Callable<String> answer =
        () -> job.waitForEvent("answer", String.class, Duration.ofDays(7)).value();
    Callable<String> limit =
        () -> {
          job.sleep("limit", DAY);
          return "cancel";
        };
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Host.step(job, threads.invokeAny(List.of(answer, limit)));
    }
    job.sleep("follow-up", DAY);
    Host.step(job, "survey");
  }

  private static void branches(JobContext job) throws Exception {
    Callable<Void> answer =
        () -> {
          Host.step(job, job.waitForEvent("answer", String.class, DAY).value());
          return null;
        };
    Callable<Void> invoice =
        () -> {
          job.sleep("night", DAY);
          Host.step(job, "invoice");
          return null;
        };
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Void> branch : threads.invokeAll(List.of(answer, invoice))) {
        branch.get();
      }
    }
    Host.step(job, "close");
  }
}
