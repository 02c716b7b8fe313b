package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests three real nodes whose clocks are skewed in different ways.
@Timeout(90)
class ClocksTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path directory;

  @Test
  void allNodesFollowAJumpOfAllClocks() {
    try (Company company = new Company(directory, ConsensusOptions.Limits.DEFAULT)) {
      company.form("n1~x", "n2~x", "n3~x");
      company.write(0, 1);
      company.seats.values().forEach(seat -> seat.ahead = HOUR);
      TestNodes.await(() -> company.seats.values().stream().allMatch(ClocksTest::isAnHourAhead));
      TestNodes.await(company.leader().node()::mayDeliver);
      company.write(1, 2);
      assertTrue(newestStamp(company).isAfter(Instant.now().plus(HOUR).minusSeconds(30)));
      company.seats.values().forEach(seat -> assertEquals(null, seat.clock.trouble()));
    }
  }

  private static boolean isAnHourAhead(Company.Seat seat) {
    Duration ahead = Duration.between(Instant.now(), seat.clock.instant());
    return ahead.minus(HOUR).abs().compareTo(ClusterClock.TOLERANCE) < 0;
  }

  private static Instant newestStamp(Company company) {
    return company.leader().machine.times.getLast();
  }

  @Test
  void aJumpOnOneNodeIsIgnoredRegardlessOfTheLeader() {
    try (Company company = new Company(directory, ConsensusOptions.Limits.DEFAULT)) {
      company.form("n1~x", "n2~x", "n3~x");
      for (String one : List.of(company.leader().self.id(), company.members().getLast())) {
        company.seat(one).ahead = HOUR;
        for (int i = 0; i < 40; i++) {
          company.leader().node().submit(new JobCommand.DeleteJob(new JobId("j" + i))).join();
          assertFalse(isAnHourAhead(company.seat(one)));
        }
        assertTrue(newestStamp(company).isBefore(Instant.now().plusSeconds(1)));
        company.seat(one).ahead = Duration.ZERO;
      }
    }
  }

  @Test
  void aLeaderThatStartsWithASkewedClockLogsNothingAndStepsDown() {
    try (Company company = new Company(directory, ConsensusOptions.Limits.DEFAULT)) {
      company.form("n1~x", "n2~x", "n3~x");
      company.write(0, 1);
      Company.Seat wrong = otherThanTheLeader(company);
      wrong.stop();
      wrong.ahead = HOUR;
      wrong.start(false, false);
      TestNodes.await(() -> wrong.node().view().appliedIndex() == applied(company));
      company.leader().node().membership().transfer(wrong.self.id(), Company.WAIT_TIMEOUT);
      TestNodes.await(() -> !wrong.machine.terms.isEmpty());
      Command late = new JobCommand.DeleteJob(new JobId("late"));
      company.seats.values().stream()
          .map(seat -> seat.node().submit(late))
          .toList()
          .forEach(each -> each.join());
      assertFalse(wrong.leads());
      for (Company.Seat seat : company.seats.values()) {
        assertEquals(List.of(), stamps(seat).filter(Instant.now()::isBefore).toList());
      }
    }
  }

  /// Transfers leadership to the node unless it has already led. The transfer fails if a leader
  /// with a skewed clock is stepping down at the same time.
  private static boolean hasLed(Company company, Company.Seat seat) {
    try {
      if (seat.machine.terms.isEmpty() && !seat.leads()) {
        company.leader().node().membership().transfer(seat.self.id(), Duration.ofSeconds(2));
      }
    } catch (ProblemException e) {
      // The caller retries.
    }
    return !seat.machine.terms.isEmpty();
  }

  /// Whichever node leads first, the two skewed nodes don't just pass leadership back and forth.
  @Test
  void leadershipEndsUpOnANodeWithACorrectClock() {
    try (Company company = new Company(directory, ConsensusOptions.Limits.DEFAULT)) {
      company.form("n1~x", "n2~x", "n3~x", "n4~x", "n5~x");
      company.write(0, 1);
      List<Company.Seat> wrong = List.of(company.leader(), otherThanTheLeader(company));
      company.stop();
      wrong.forEach(seat -> seat.ahead = HOUR);
      wrong.getFirst().machine.terms.clear();
      company.seats.values().forEach(seat -> seat.start(false, false));
      TestNodes.await(() -> hasLed(company, wrong.getFirst()));
      company.write(1, 2);
      assertFalse(wrong.contains(company.leader()));
      assertTrue(newestStamp(company).isBefore(Instant.now().plusSeconds(1)));
    }
  }

  private static Company.Seat otherThanTheLeader(Company company) {
    Company.Seat leader = company.leader();
    return company.seats.values().stream().filter(s -> s != leader).findFirst().orElseThrow();
  }

  private static long applied(Company company) {
    return company.leader().node().view().appliedIndex();
  }

  private static Stream<Instant> stamps(Company.Seat seat) {
    return List.copyOf(seat.machine.times).stream();
  }
}
