package io.scheduleddb.web;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeFormat;
import io.scheduleddb.api.service.NoticeService;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Records the requested tests, and answers each like a service that refuses the notification.
public final class StubNotices implements NoticeService {
  final List<Subject> tested = new CopyOnWriteArrayList<>();

  @Override
  public void check(JobNotices rules) {}

  @Override
  public TestResult test(NamespaceName namespace, Subject subject, TestEvent event) {
    tested.add(subject);
    return new TestResult(
        NoticeFormat.SLACK,
        "https://chat.test/********",
        new Attempt.Result(
            InMemoryScheduling.NOW,
            InMemoryScheduling.NOW.plusMillis(7),
            403,
            "invalid_token",
            ErrorType.HTTP_ERROR,
            "chat.test answered 403",
            null));
  }
}
