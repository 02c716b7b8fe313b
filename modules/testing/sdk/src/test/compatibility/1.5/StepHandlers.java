import io.scheduleddb.client.ChildGroup;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.WorkHandler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Handlers with steps that fail or are undone. Never adapt them to a later library. */
final class StepHandlers {
  private static final Duration DAY = Duration.ofDays(1);

  static Map<String, WorkHandler> all() {
    Map<String, WorkHandler> handlers = new HashMap<>();
    handlers.put("order", StepHandlers::order);
    handlers.put("checkedOrder", StepHandlers::checkedOrder);
    handlers.put("slowUndo", StepHandlers::slowUndo);
    handlers.put("audited", StepHandlers::audited);
    handlers.put("batch", StepHandlers::batch);
    handlers.put("course", StepHandlers::course);
    handlers.put("refundInCatch", StepHandlers::refundInCatch);
    handlers.put("refundInFinally", StepHandlers::refundInFinally);
    handlers.put("renew", StepHandlers::renew);
    handlers.put("alerting", StepHandlers::alerting);
    handlers.put("trip", StepHandlers::trip);
    handlers.put("report", StepHandlers::report);
    handlers.put("page", job -> Host.call(job, "page"));
    return handlers;
  }

  private static void order(JobContext job) throws Exception {
    Host.step(job, "reserve");
    try {
      Host.step(job, "charge");
    } catch (Exception e) {
      if (job.isLastAttempt()) {
        Host.step(job, "release");
      }
      throw e;
    }
    Host.step(job, "ship");
  }

  private static void checkedOrder(JobContext job) throws Exception {
    Host.step(job, "reserve");
    try {
      Host.call(job, "check");
    } catch (Exception e) {
      if (job.isLastAttempt()) {
        Host.step(job, "release");
      }
      throw e;
    }
    Host.step(job, "ship");
  }

  private static void slowUndo(JobContext job) throws Exception {
    Host.step(job, "reserve");
    try {
      Host.step(job, "charge");
    } catch (Exception e) {
      if (job.isLastAttempt()) {
        Host.step(job, "warn");
        job.sleep("grace", DAY);
        Host.step(job, "release");
      }
      throw e;
    }
    Host.step(job, "ship");
  }

  private static void audited(JobContext job) throws Exception {
    Host.step(job, "audit " + job.attempt());
    Host.step(job, "charge");
  }

  private static void batch(JobContext job) throws Exception {
    for (int item = 1; item <= 30; item++) {
      Host.step(job, "" + item);
    }
  }

  private static void course(JobContext job) throws Exception {
    Host.step(job, "a");
    job.sleep("night", DAY);
    Host.step(job, "b");
  }

  private static void refundInCatch(JobContext job) throws Exception {
    try {
      Host.step(job, "charge");
      Host.step(job, "ship");
    } catch (Throwable e) {
      Host.call(job, "refund");
      throw e;
    }
  }

  private static void refundInFinally(JobContext job) throws Exception {
    boolean isShipped = false;
    try {
      Host.step(job, "charge");
      Host.step(job, "ship");
      isShipped = true;
    } finally {
      if (!isShipped) {
        Host.call(job, "refund");
      }
    }
  }

  private static void renew(JobContext job) throws Exception {
    try {
      Host.step(job, "charge");
    } catch (Host.Unavailable e) {
      Host.step(job, "remind");
      job.sleep("grace", DAY);
      Host.step(job, "suspend");
    }
  }

  private static void alerting(JobContext job) throws Exception {
    try {
      Host.step(job, "charge");
    } catch (Exception e) {
      Host.step(job, "alert");
      throw e;
    }
    Host.step(job, "ship");
  }

  private static void trip(JobContext job) throws Exception {
    Host.step(job, "hotel");
    try {
      Host.step(job, "flight");
    } catch (Host.Unavailable e) {
      Host.step(job, "cancel");
      throw JobFailedException.permanent("no flight is available");
    }
  }

  private static void report(JobContext job) throws Exception {
    NewJob page = NewJob.now().handler("page").payload(job.payload());
    // Unlike that of Map.of, the order of a HashMap is the same in every process: p, a, b.
    ChildGroup group =
        job.children("pages", new HashMap<>(Map.of("p", page, "a", page, "b", page)));
    group.throwIfIncomplete();
    Host.step(
        job, "print " + group.results().map(ChildGroup.Child::key).collect(Collectors.joining()));
    job.sleep("night", DAY);
    Host.step(job, "archive");
  }
}
