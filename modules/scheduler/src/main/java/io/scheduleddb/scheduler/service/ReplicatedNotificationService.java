package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.NotificationService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.notification.TestNotificationSender;
import io.scheduleddb.scheduler.notification.TestNotificationSender.Recipient;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Serves requests that check or test notification rules.
///
/// @param callSender decides which receivers may be called
public record ReplicatedNotificationService(
    CommandClient commandClient, CallSender callSender, TestNotificationSender sender)
    implements NotificationService {

  @Override
  public void check(JobNotifications rules) {
    check(rules.onFailure(), "/on_failure/url");
    check(rules.onSuccess(), "/on_success/url");
  }

  private void check(@Nullable NotificationRule rule, String pointer) {
    String url = rule == null || !rule.isCalled() ? null : rule.url();
    String rejectionReason = url == null ? null : callSender.rejectionReason(url);
    if (rejectionReason != null) {
      throw JobAdmission.bad(pointer, rejectionReason);
    }
  }

  @Override
  public boolean inheritsFailureUrl(@Nullable NamespaceName namespace, @Nullable String queue) {
    NotificationRule rule =
        namespace == null
            ? commandClient.reader().notifications().defaults().onFailure()
            : rules(namespace, JobNotifications.NONE, queue).rule(true);
    return rule != null && rule.isCalled();
  }

  @Override
  public Job acknowledge(JobId id, Precondition expected) {
    return commandClient.job(
        commandClient.submit(id, expected, new IncidentCommand.AcknowledgeFailure(id)));
  }

  @Override
  public TestResult test(NamespaceName namespace, Subject subject, TestEvent event) {
    Recipient to = recipient(namespace, subject, event != TestEvent.COMPLETED);
    Attempt.Result result = sender.send(namespace, to, event);
    return to.owner().equals(namespace)
        ? new TestResult(
            to.destination().format(), NotificationMask.url(to.destination().url()), result)
        : new TestResult(to.destination().format(), null, withoutText(result));
  }

  private Recipient recipient(NamespaceName namespace, Subject subject, boolean failures) {
    return switch (subject) {
      case Subject.Given(var destination) -> {
        check(new NotificationRule(1, destination), "/url");
        yield new Recipient(destination, namespace, null);
      }
      case Subject.Inherited _ ->
          recipient(rules(namespace, JobNotifications.NONE, null), failures, null);
      case Subject.OfQueue(String name) -> {
        if (commandClient.reader().queues().queue(name) == null) {
          throw new ProblemException(
              Problem.Kind.NOT_FOUND, "there is no queue \"" + name + "\" that has settings");
        }
        yield recipient(rules(namespace, JobNotifications.NONE, name), failures, null);
      }
      case Subject.OfJob(var id) -> {
        JobSpec spec = commandClient.job(id).spec();
        NotificationRules rules = rules(namespace, spec.notifications(), spec.placement().queue());
        yield recipient(rules, failures, spec.target().proof().secret());
      }
    };
  }

  private NotificationRules rules(
      NamespaceName namespace, JobNotifications job, @Nullable String queueName) {
    JobStore.Reader reader = commandClient.reader();
    Queue queue = queueName == null ? null : reader.queues().queue(queueName);
    return NotificationRules.of(
        namespace,
        job,
        queue,
        reader.namespaces().namespace(namespace),
        reader.notifications().defaults());
  }

  /// Determines the recipient exactly as for a real notification.
  private static Recipient recipient(
      NotificationRules rules, boolean failures, @Nullable String signingSecret) {
    String address = rules.address(failures);
    if (address == null) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "there is nothing to test: %s is not set or is turned off"
              .formatted(failures ? "on_failure" : "on_success"));
    }
    Notification.Place place = new Notification.Place(address, failures, 0, 0, Instant.EPOCH);
    NamespaceName owner = place.owner(rules.cluster());
    return new Recipient(
        place.destination(), owner, owner.equals(rules.namespace()) ? signingSecret : null);
  }

  /// Removes the response excerpt and the error message. They may reveal the cluster's destination,
  /// which teams must not see.
  private static Attempt.Result withoutText(Attempt.Result result) {
    return new Attempt.Result(
        result.startedAt(),
        result.endedAt(),
        result.httpStatus(),
        null,
        result.errorType(),
        null,
        result.retryAfter());
  }
}
