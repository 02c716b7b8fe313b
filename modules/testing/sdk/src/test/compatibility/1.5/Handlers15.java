import io.scheduleddb.client.AnyEvent;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.StepFailedException;
import io.scheduleddb.client.WorkHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Handlers written for release 1.5. Never adapt them to a later library. */
public final class Handlers15 {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration MOMENT = Duration.ofMillis(100);

  public static void main(String[] arguments) throws Exception {
    Host.serve(all());
  }

  static Map<String, WorkHandler> all() {
    Map<String, WorkHandler> handlers = EdgeCaseHandlers.all();
    handlers.put("carriers", Handlers15::carriers);
    handlers.put("fulfill", Handlers15::fulfill);
    handlers.put("nudge", Handlers15::nudge);
    return handlers;
  }

  private static void carriers(JobContext job) throws Exception {
    try {
      job.tryStep("express", 3, MOMENT, () -> Host.call(job, "express"));
    } catch (StepFailedException e) {
      Host.step(job, "post");
    }
    job.sleep("night", DAY);
    Host.step(job, "survey");
  }

  private static void fulfill(JobContext job) throws Exception {
    Host.step(job, decision(job, DAY));
    job.sleep("follow-up", DAY);
    Host.step(job, "survey");
  }

  private static void nudge(JobContext job) throws Exception {
    Host.step(job, decision(job, MOMENT));
    Host.step(job, decision(job, DAY));
  }

  private static String decision(JobContext job, Duration timeout) {
    AnyEvent first = job.waitForAny("decision", List.of("withdrawn", "answer"), timeout);
    return first.is("answer") ? first.value(String.class) : "remind";
  }
}
