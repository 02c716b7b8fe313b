package io.scheduleddb.scheduler.service;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// The egress rules apply to a queue's token endpoint before anything is submitted to the log.
class QueueEgressCheckTest {
  private static final String BLOCKED = "http://blocked.test/token";

  private final QueueService queues =
      new ReplicatedQueueService(
          null,
          new BlockingCallSender(),
          new WorkerPolls(),
          InstantSource.system(),
          Duration.ofDays(30));

  private record BlockingCallSender() implements CallSender {
    @Override
    public String rejectionReason(String url) {
      return url.equals(BLOCKED) ? "can't be called" : null;
    }

    @Override
    public Ongoing deliver(Delivery delivery, Caller caller) {
      throw new AssertionError("a check must not make a call");
    }

    @Override
    public void drain(Duration gracePeriod) {}

    @Override
    public void close() {}
  }

  private static Queue queue(String tokenUrl) {
    OAuthClient client =
        new OAuthClient(
            tokenUrl,
            "c",
            "{secret:c}",
            OAuthClient.Authentication.BASIC,
            "",
            "",
            "",
            "http://a.test");
    return Queue.unlimited("q").copy(it -> it.oauth = client);
  }

  @Test
  void aCheckAndAChangeBothRejectABlockedTokenUrl() {
    assertDoesNotThrow(() -> queues.check(queue("http://id.test/token")));
    List<Executable> requests =
        List.of(() -> queues.check(queue(BLOCKED)), () -> queues.put(queue(BLOCKED), null));
    for (Executable request : requests) {
      String problem = assertThrows(ProblemException.class, request).problem().toString();
      assertTrue(problem.contains("/oauth2/token_url"), problem);
    }
  }
}
