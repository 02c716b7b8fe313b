package io.scheduleddb.sdk.contract;

import io.scheduleddb.client.AnyEvent;
import io.scheduleddb.client.ChildGroup;
import io.scheduleddb.client.EventResult;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.StepFailedException;
import io.scheduleddb.client.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Runs the programs of `resumable.yaml` in the Java and Spring workers.
record ScriptInterpreter(JobContext job) {
  private static final Task<Object, String> SCRIPT = Task.of("script", Object.class, String.class);
  private static final Map<String, Integer> RUNS = new ConcurrentHashMap<>();

  static void handle(JobContext job) throws Exception {
    job.result(new ScriptInterpreter(job).run(job.payload()));
  }

  private String run(Object program) throws Exception {
    String value = "";
    for (Object operation : (List<?>) program) {
      value = apply((Map<?, ?>) operation, value);
    }
    return value;
  }

  private String apply(Map<?, ?> operation, String previous) throws Exception {
    String kind =
        List.of("step note sleep event children call fail try repeat all any".split(" ")).stream()
            .filter(operation::containsKey)
            .findFirst()
            .orElseThrow(() -> JobFailedException.permanent("unknown operation " + operation));
    String name = String.valueOf(operation.get(kind));
    return switch (kind) {
      case "step" ->
          operation.get("tries") instanceof Number tries
              ? job.tryStep(name, String.class, tries.intValue(), () -> work(name, operation))
              : job.step(name, String.class, () -> work(name, operation));
      case "note" ->
          job.step(
              name,
              String.class,
              () -> {
                ContractHandlers.record(job, name + "=" + previous);
                return previous;
              });
      case "sleep" -> {
        job.sleep(name, duration(operation, "for"));
        yield name;
      }
      case "event" -> {
        EventResult<String> event =
            job.waitForEvent(name, String.class, duration(operation, "timeout"));
        yield event.isTimedOut() ? "timed out" : event.value();
      }
      case "any" -> any(name, operation);
      case "children" -> children(name, operation);
      case "call" ->
          job.call(
              name,
              operation.get("queue") instanceof String queue ? SCRIPT.withQueue(queue) : SCRIPT,
              operation.get("job"));
      case "fail" -> throw JobFailedException.permanent(name);
      case "try" -> tryCatch(operation);
      case "repeat" -> {
        String value = "";
        for (long round = number(operation, "repeat"); round > 0; round--) {
          value = run(operation.get("do"));
        }
        yield value;
      }
      default -> all((List<?>) operation.get(kind));
    };
  }

  private String work(String name, Map<?, ?> operation) throws Exception {
    ContractHandlers.record(job, name);
    Thread.sleep(number(operation, "millis"));
    if (RUNS.merge(job.jobId() + " " + name, 1, Integer::sum) <= number(operation, "fails")) {
      throw operation.containsKey("final")
          ? JobFailedException.permanent("declined")
          : new IOException("declined");
    }
    return name;
  }

  private String tryCatch(Map<?, ?> operation) throws Exception {
    try {
      return run(operation.get("try"));
    } catch (StepFailedException e) {
      return run(operation.get("catch"));
    }
  }

  private String children(String name, Map<?, ?> operation) {
    Map<String, NewJob> jobs = new LinkedHashMap<>();
    for (Object program : (List<?>) operation.get("jobs")) {
      jobs.put("" + jobs.size(), SCRIPT.job(program));
    }
    Duration timeout = operation.containsKey("timeout") ? duration(operation, "timeout") : null;
    ChildGroup group =
        operation.containsKey("allow")
            ? job.childrenAllowingIncomplete(name, jobs, timeout)
            : job.children(name, jobs, timeout);
    return group.isTimedOut()
        ? "timed out"
        : group.results().map(ScriptInterpreter::describe).collect(Collectors.joining(","));
  }

  private static String describe(ChildGroup.Child child) {
    JsonObject json = child.json();
    return child.outcome().orElseThrow() == Outcome.COMPLETED
        ? child.resultOf(SCRIPT)
        : json.value("outcome") + ":" + child.error().orElse("");
  }

  private String any(String name, Map<?, ?> operation) {
    List<String> events =
        ((List<?>) operation.get("events")).stream().map(String::valueOf).toList();
    AnyEvent first = job.waitForAny(name, events, duration(operation, "timeout"));
    return first.isTimedOut() ? "timed out" : first.event() + ":" + first.value(String.class);
  }

  private String all(List<?> programs) throws Exception {
    List<Callable<String>> branches = new ArrayList<>();
    programs.forEach(each -> branches.add(() -> run(each instanceof List ? each : List.of(each))));
    return String.join(",", job.all(branches));
  }

  private static Duration duration(Map<?, ?> operation, String field) {
    return Duration.parse((String) operation.get(field));
  }

  private static long number(Map<?, ?> operation, String field) {
    return operation.get(field) instanceof Number number ? number.longValue() : 0;
  }
}
