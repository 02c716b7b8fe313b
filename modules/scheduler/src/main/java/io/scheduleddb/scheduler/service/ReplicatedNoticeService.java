package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Courier;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.delivery.NoticeMask;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.NoticeService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.notice.NoticeRules;
import io.scheduleddb.scheduler.notice.TestNoticeSender;
import io.scheduleddb.scheduler.notice.TestNoticeSender.Recipient;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Serves requests that check or test notification rules.
///
/// @param courier decides which receivers may be called
public record ReplicatedNoticeService(
    CommandClient commandClient, Courier courier, TestNoticeSender sender)
    implements NoticeService {

  @Override
  public void check(JobNotices rules) {
    check(rules.onFailure(), "/on_failure/url");
    check(rules.onSuccess(), "/on_success/url");
  }

  private void check(@Nullable NoticeRule rule, String pointer) {
    String url = rule == null || !rule.isCalled() ? null : rule.url();
    String rejectionReason = url == null ? null : courier.rejectionReason(url);
    if (rejectionReason != null) {
      throw JobAdmission.bad(pointer, rejectionReason);
    }
  }

  @Override
  public TestResult test(NamespaceName namespace, Subject subject, TestEvent event) {
    commandClient.catchUp(Consistency.LINEARIZABLE);
    Recipient to = recipient(namespace, subject, event != TestEvent.COMPLETED);
    Attempt.Result result = sender.send(namespace, to, event);
    return to.owner().equals(namespace)
        ? new TestResult(to.destination().format(), NoticeMask.url(to.destination().url()), result)
        : new TestResult(to.destination().format(), null, withoutText(result));
  }

  private Recipient recipient(NamespaceName namespace, Subject subject, boolean failures) {
    return switch (subject) {
      case Subject.Given(var destination) -> {
        check(new NoticeRule(1, destination), "/url");
        yield new Recipient(destination, namespace, null);
      }
      case Subject.Inherited _ ->
          recipient(rules(namespace, JobNotices.NONE, null), failures, null);
      case Subject.OfQueue(String name) -> {
        if (commandClient.reader().queues().queue(name) == null) {
          throw new ProblemException(
              Problem.Kind.NOT_FOUND, "there is no queue \"" + name + "\" that has settings");
        }
        yield recipient(rules(namespace, JobNotices.NONE, name), failures, null);
      }
      case Subject.OfJob(var id) -> {
        JobSpec spec = commandClient.job(id).spec();
        NoticeRules rules = rules(namespace, spec.notices(), spec.placement().queue());
        yield recipient(rules, failures, spec.target().proof().secret());
      }
    };
  }

  private NoticeRules rules(NamespaceName namespace, JobNotices job, @Nullable String queueName) {
    JobStore.Reader reader = commandClient.reader();
    Queue queue = queueName == null ? null : reader.queues().queue(queueName);
    return NoticeRules.of(
        namespace,
        job,
        queue,
        reader.namespaces().namespace(namespace),
        reader.notices().defaults());
  }

  /// Determines the recipient exactly as for a real notification.
  private static Recipient recipient(
      NoticeRules rules, boolean failures, @Nullable String signingSecret) {
    String address = rules.address(failures);
    if (address == null) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "there is nothing to test: %s is not set or is turned off"
              .formatted(failures ? "on_failure" : "on_success"));
    }
    Notice.Place place = new Notice.Place(address, failures, 0, 0, Instant.EPOCH);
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
