import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.WorkHandler;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Handlers with timeouts, slow reads and many children. Never adapt them to a later library. */
final class EdgeCaseHandlers {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration MOMENT = Duration.ofMillis(100);
  private static final Duration SLOW_READ = Duration.ofMillis(1200);

  static Map<String, WorkHandler> all() {
    Map<String, WorkHandler> handlers = WaitHandlers.all();
    handlers.put("reminder", EdgeCaseHandlers::reminder);
    handlers.put("lateAnswer", EdgeCaseHandlers::lateAnswer);
    handlers.put("slowDeadline", EdgeCaseHandlers::slowDeadline);
    handlers.put("mailing", EdgeCaseHandlers::mailing);
    return handlers;
  }

  private static void reminder(JobContext job) throws Exception {
    Host.step(job, "ask");
    if (job.waitForEvent("answer", String.class, MOMENT).isTimedOut()) {
      Host.step(job, "remind");
      Host.step(job, job.waitForEvent("answer", String.class, DAY).value());
    }
  }

  private static void lateAnswer(JobContext job) throws Exception {
    job.waitForEvent("answer", String.class, MOMENT);
    try {
      Host.CLIENT.jobs().sendEvent(job.jobId(), "answer", "pay");
    } catch (ApiException e) {
      Host.step(job, e.problem().string("reason").orElseThrow());
    }
  }

  private static void slowDeadline(JobContext job) throws Exception {
    Callable<String> answer =
        () -> {
          Thread.sleep(SLOW_READ);
          return job.waitForEvent("answer", String.class, Duration.ofDays(7)).value();
        };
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

  private static void mailing(JobContext job) throws Exception {
    Map<String, NewJob> pages = new LinkedHashMap<>();
    for (int page = 0; page < 12; page++) {
      pages.put("p" + page, NewJob.now().handler("page").payload(job.payload()));
    }
    job.children("pages", pages).throwIfIncomplete();
    Host.step(job, "archive");
  }
}
