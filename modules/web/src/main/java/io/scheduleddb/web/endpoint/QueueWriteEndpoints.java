package io.scheduleddb.web.endpoint;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.web.binding.SecretWarnings;
import io.scheduleddb.web.endpoint.common.OverdueWarnings;
import io.scheduleddb.web.endpoint.common.PauseWarnings;
import io.scheduleddb.web.endpoint.common.UnknownNames;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.job.ControlForm;
import io.scheduleddb.web.job.MaskedPatchCheck;
import io.scheduleddb.web.json.MergePatch;
import io.scheduleddb.web.resource.QueueFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The endpoints that change a queue's settings or pause.
public final class QueueWriteEndpoints {
  /// How often a patch is tried while other requests keep changing the queue.
  private static final int MAX_TRIES = 20;

  private QueueWriteEndpoints() {}

  public static ApiResponse put(ApiRequest exchange) {
    String name = exchange.name("queue");
    QueueFields fields = QueueFields.read(exchange.content().requiredText(), exchange.rawId());
    Queue wanted = fields.queue(name);
    Queue before = queues(exchange).settings(name);
    List<String> warnings = review(exchange, before, wanted);
    warnings.addAll(new KeyWarnings(before, wanted, fields::has).ofPut());
    warnings.addAll(secretWarnings(exchange, wanted));
    if (exchange.query().bool("dry_run")) {
      queues(exchange).check(wanted);
      return ApiResponse.ok(settings(wanted)).warning(warnings);
    }
    return stored(exchange, queues(exchange).put(wanted, fields.paused)).warning(warnings);
  }

  public static ApiResponse patch(ApiRequest exchange) {
    String name = exchange.name("queue");
    String patch = exchange.content().mergePatch();
    for (int tries = 1; ; tries++) {
      try {
        return patch(exchange, name, patch);
      } catch (ProblemException refusal) {
        if (refusal.problem().kind() != Problem.Kind.PRECONDITION_FAILED || tries == MAX_TRIES) {
          throw refusal;
        }
      }
    }
  }

  private static ApiResponse patch(ApiRequest exchange, String name, String patch) {
    QueueService queues = queues(exchange);
    exchange.catchUp(Consistency.LINEARIZABLE);
    Queue shown = queues.settings(name);
    // The patch must preserve the credentials that the caller may not see.
    Queue before = Objects.requireNonNull(exchange.node()).services().queues().settings(name);
    QueueFields fields =
        QueueFields.patch(patch, queues.hasSettings(name) ? before : null, exchange.rawId());
    Queue wanted = fields.queue(name);
    if (!exchange.rights().seesHeaders()) {
      MaskedPatchCheck.require(shown.notifications(), patch, wanted.notifications());
    }
    List<String> warnings = review(exchange, before, wanted);
    warnings.addAll(secretWarnings(exchange, wanted));
    warnings.removeAll(secretWarnings(exchange, before));
    Map<String, Object> stated = MergePatch.read(patch);
    warnings.addAll(new KeyWarnings(before, wanted, stated::containsKey).ofPatch());
    if (Boolean.TRUE.equals(fields.paused)) {
      wanted = wanted.paused(true, before.reason());
    }
    return stored(exchange, queues.put(wanted, fields.paused, before)).warning(warnings);
  }

  /// Checks new settings, and returns the warnings about them.
  private static List<String> review(ApiRequest exchange, Queue before, Queue wanted) {
    exchange.parts().services().notifications().check(wanted.notifications());
    List<String> warnings =
        new ArrayList<>(UnknownNames.ofMisspelledQueue(exchange, wanted.name()));
    if (!wanted.notifications().equals(before.notifications())) {
      warnings.addAll(
          new OverdueWarnings(exchange).ofDefaults(wanted.notifications(), exchange.namespace()));
    }
    return warnings;
  }

  private static List<String> secretWarnings(ApiRequest exchange, Queue queue) {
    SecretWarnings secrets =
        new SecretWarnings(exchange.parts().services().secrets(), exchange.namespace());
    secrets.check(queue);
    return secrets.warnings();
  }

  private static ApiResponse stored(ApiRequest exchange, Reply.QueueSet set) {
    return ApiResponse.json(
            set.created() ? Status.CREATED_201 : Status.OK_200, settings(set.queue()))
        .with(exchange.location("/queues/" + exchange.rawId()));
  }

  public static ApiResponse delete(ApiRequest exchange) {
    String name = exchange.name("queue");
    boolean holdsJobs =
        queues(exchange).settings(name).paused() && UnknownNames.hasJobs(exchange, name);
    queues(exchange).delete(name);
    return ApiResponse.noContent()
        .warning(
            holdsJobs
                ? List.of(
                    "queue "
                        + exchange.rawId()
                        + " is no longer paused, and its jobs run without limits")
                : List.of());
  }

  public static ApiResponse pause(ApiRequest exchange) {
    String reason = ControlForm.read(exchange.content().text(), "reason").reason;
    String name = exchange.name("queue");
    String absence = UnknownNames.ofQueue(exchange, name);
    Queue paused = queues(exchange).pause(name, reason);
    return ApiResponse.ok(settings(paused))
        .warning(absence == null ? List.of() : List.of("nothing was stopped, because " + absence));
  }

  public static ApiResponse resume(ApiRequest exchange) {
    ControlForm.read(exchange.content().text());
    String name = exchange.name("queue");
    String absence =
        queues(exchange).settings(name).paused() ? null : UnknownNames.ofQueue(exchange, name);
    return ApiResponse.ok(settings(queues(exchange).resume(name)))
        .warning(absence == null ? List.of() : List.of("nothing was resumed, because " + absence))
        .warning(PauseWarnings.ofCluster(exchange));
  }

  private static QueueService queues(ApiRequest exchange) {
    return exchange.parts().services().queues();
  }

  private static JsonBuffer settings(Queue queue) {
    return QueueEndpoints.settings(queue, new JsonBuffer().open('{')).close('}');
  }
}
