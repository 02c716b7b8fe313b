package io.scheduleddb.spring;

import io.scheduleddb.client.ScheduledDbClient;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** Lists the {@link ScheduledJob} methods in Actuator's {@code scheduledtasks} endpoint. */
record ListedTasks(EmbeddedWorker worker, ScheduledDbClient client) implements ScheduledTaskHolder {
  /** An enabled method, by its qualified name. */
  record Entry(String jobId, String method, ScheduledJobAttributes attributes) {}

  /** Actuator shows a task's text. A tool that runs the task triggers the job. */
  private record Target(Entry entry, ScheduledDbClient client) implements Runnable {
    @Override
    public void run() {
      client.jobs().trigger(entry.jobId);
    }

    @Override
    public String toString() {
      return entry.method;
    }
  }

  @Override
  public Set<ScheduledTask> getScheduledTasks() {
    return worker.scheduledMethods().stream()
        .map(each -> each.attributes.task(new Target(each, client)))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
