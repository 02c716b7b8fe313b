package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests three nodes, some of which act like a version that doesn't report its log format.
@Timeout(90)
class RollingUpgradeTest {
  private static final Command OLD = new JobCommand.DeleteJob(new JobId("a"));
  private static final Command NEW = new JobCommand.UseKey(new IdempotencyKey("k", "f"));

  @TempDir Path directory;

  private static Problem refusal(Company.Seat seat, Command command) {
    var failure = assertThrows(CompletionException.class, () -> seat.node().submit(command).join());
    return ((ProblemException) failure.getCause()).problem();
  }

  private Company form(String older) {
    Company company = new Company(directory, ConsensusOptions.Limits.DEFAULT);
    company.link.age("http-" + older);
    company.form("n1~x", "n2~x", "n3~x");
    return company;
  }

  @Test
  void aNewCommandIsRejectedUntilEveryMemberIsUpgraded() {
    try (Company company = form("n2~x")) {
      for (Company.Seat seat : company.seats.values()) {
        Problem problem = refusal(seat, NEW);
        assertEquals(Problem.Kind.NOT_UPGRADED, problem.kind());
        assertTrue(problem.detail().startsWith("n2 runs a version"), problem.detail());
        assertEquals(new Reply.Done(), seat.node().submit(OLD).join());
      }
      company
          .seats
          .values()
          .forEach(seat -> assertFalse(seat.machine.applications().contains(NEW), seat.self.id()));
      company.link.upgrade("http-n2~x");
      TestNodes.await(() -> isDone(company.leader(), NEW));
      company.seat("n2~x").stop();
      assertEquals(new Reply.Done(), company.leader().node().submit(NEW).join());
    }
  }

  private static boolean isDone(Company.Seat seat, Command command) {
    try {
      return seat.node().submit(command).join() instanceof Reply.Done;
    } catch (CompletionException e) {
      return false;
    }
  }

  @Test
  void aCommandIsNotForwardedToALeaderThatWouldIgnoreAField() {
    try (Company company = form("n1~x")) {
      assertEquals("n1~x", company.leader().self.id());
      Problem problem = refusal(company.seat("n2~x"), NEW);
      assertEquals(Problem.Kind.NOT_UPGRADED, problem.kind());
      assertTrue(problem.detail().startsWith("n1 runs a version"), problem.detail());
      assertEquals(new Reply.Done(), company.seat("n2~x").node().submit(OLD).join());
    }
  }

  @Test
  void aNodeThatCanNotReadTheLogDoesNotBecomeAMember() {
    try (Company company = new Company(directory, ConsensusOptions.Limits.DEFAULT)) {
      company.form("n1~x");
      assertEquals(new Reply.Done(), company.leader().node().submit(NEW).join());
      company.link.age("http-n2~x");
      company.seat("n2~x").start(false, false);
      ProblemException refusal =
          assertThrows(ProblemException.class, () -> company.add("n2~x", null));
      assertEquals(Problem.Kind.CONFLICT, refusal.problem().kind());
      assertTrue(refusal.problem().detail().contains("upgrade it"), refusal.problem().detail());
      assertEquals(1, company.members().size());
    }
  }
}
