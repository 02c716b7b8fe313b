package io.scheduleddb.consensus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.consensus.RecordedProposals;
import io.scheduleddb.consensus.codec.RequestOrigin;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class PendingRequestsTest {
  private static final LogPosition AT = new LogPosition(5, 77);

  private final RecordedProposals proposals = new RecordedProposals();
  private final PendingRequests requests = new PendingRequests(Duration.ofMinutes(1), proposals);
  private final Command command = new JobCommand.DeleteJob(new JobId("a"));

  @Test
  void completesOnlyItsOwnRequestsInAnEntry() {
    PendingRequest one = requests.add(command);
    PendingRequest two = requests.add(command);
    List<RequestOrigin> origins =
        List.of(
            new RequestOrigin(requests.process() + 1, one.number(), 2),
            new RequestOrigin(requests.process(), one.number(), 2));
    List<Reply> replies =
        List.of(new Reply.Stale(), new Reply.Stale(), new Reply.Deleted(), new Reply.Purged(3));
    requests.respond(origins, replies, AT, Duration.ofMillis(3));
    assertEquals(new Reply.Deleted(), one.response().join());
    assertEquals(new Reply.Purged(3), two.response().join());
    assertTrue(requests.isEmpty());
  }

  @Test
  void treatsARequestAsLostOnlyInALaterTerm() {
    PendingRequest request = requests.add(command);
    assertTrue(request.sent(4));
    assertEquals(List.of(), requests.lostBefore(4));
    assertEquals(List.of(request), requests.lostBefore(5));
    assertEquals(List.of(), requests.lostBefore(6));
    assertTrue(request.sent(6));
    assertFalse(request.unsent(4), "the old leader's word comes too late");
  }

  @Test
  void anExpiredUnsentRequestIsWithdrawnPermanently() {
    PendingRequests hasty = new PendingRequests(Duration.ofNanos(1), proposals);
    PendingRequest waiting = hasty.add(command);
    PendingRequest sent = hasty.add(command);
    assertTrue(sent.sent(1));
    hasty.expire();
    assertTrue(refusal(waiting).contains("had no effect"), refusal(waiting));
    assertTrue(refusal(sent).contains("may or may not"), refusal(sent));
    assertFalse(waiting.sent(2));
  }

  @Test
  void tracesThePositionAndDurationOfEachRequest() {
    PendingRequest request = requests.add(command);
    requests.respond(
        List.of(new RequestOrigin(requests.process(), request.number(), 1)),
        List.of(new Reply.Deleted()),
        AT,
        Duration.ofMillis(3));
    assertEquals(List.of("applied " + AT + " PT0.003S", "ended null"), proposals.all());
  }

  @Test
  void tracesFailedRequests() {
    requests.refuse(requests.add(command), Problem.of(Problem.Kind.UNAVAILABLE, "stops"));
    assertTrue(proposals.all().getFirst().startsWith("ended") && proposals.all().size() == 1);
    assertTrue(proposals.all().getFirst().contains("stops"), proposals.all().toString());
  }

  private static String refusal(PendingRequest request) {
    CompletionException e = assertThrows(CompletionException.class, request.response()::join);
    return ((ProblemException) e.getCause()).problem().detail();
  }
}
