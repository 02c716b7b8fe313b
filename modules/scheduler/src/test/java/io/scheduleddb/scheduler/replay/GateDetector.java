package io.scheduleddb.scheduler.replay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.LogFormat;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/// Decides whether a test fails if a use site of a gate is forced on. Works only in an
/// [InstrumentingLoader].
public final class GateDetector implements Predicate<String> {
  /// The tests of limits too high for a compact log, and of defects that no released log contains.
  private static final List<String> TESTS =
      List.of(
          "JobUpgradeTest#nothingIsSentDuringARollingUpgrade",
          "OpenLimitTest#aTriggerIsRefusedOnceAllNodesAreUpgraded",
          "PhaseRulesTest#inFormat18AnyReplacementRenewsTheDeadlineOfATicket",
          "RequestRecordsTest#aGeneratedKeyLastsADayDuringARollingUpgrade",
          "QueueOrderTest#queuesTakeTurnsOnlyAfterARollingUpgrade",
          "QueueOrderTest#aRaisedKeyLimitReachesAllKeysAfterARollingUpgrade",
          "QueueOrderTest#anUnknownHandlerBlocksItsKeyDuringARollingUpgrade",
          "CrashingJobsTest#retriesShareAWorkerDuringARollingUpgrade",
          "CrashingJobsTest#aCrashReportIsAnOrdinaryHeartbeatDuringARollingUpgrade",
          "ExpiringRetriesTest#aQueuedRetryIsKeptDuringARollingUpgrade",
          "RepairRulesTest#repairedJobsAreLeftOutAndHandlersAreCountedAfterARollingUpgrade",
          "UpgradedWaitsTest#aSleepOfRelease12ContinuesWithOrdersAndEvents",
          "SnoozedKeyTest#aSnoozeKeepsItsKeyDuringARollingUpgrade",
          "DescendantCancellationTest#descendantsAreNotListedDuringARollingUpgrade",
          "RevivedJobsTest#aRepeatedJobKeepsWaitingDuringARollingUpgrade",
          "RevivedJobsTest#aSkippedJobKeepsWaitingDuringARollingUpgrade",
          "RevivedJobsTest#anImmediateRedeliveryKeepsTheStatusDuringARollingUpgrade",
          "RepeatedRunTest#aJoinKeepsWaitingDuringARollingUpgrade",
          "RepeatedRunTest#aJobThatLeavesTheGraphKeepsWaitingDuringARollingUpgrade",
          "HistoryBudgetTest#aClusterFromRelease12PurgesAndSummarizesLikeANewOne",
          "HistoryBudgetTest#aByteQuotaPurgesFailuresDuringARollingUpgrade",
          "ResumableRulesUpgradeTest#aSleeperWakesDuringAPauseWithTheNewPayload",
          "ResumableRulesUpgradeTest#aLeaseStoresNoStepAfterANewHandler",
          "ResumableRulesUpgradeTest#aRateLimitHoldsAFairQueue",
          "ResumableRulesUpgradeTest#aDefaultTimeoutIsFixedAndARunningParentKeepsItsChildren",
          "ResumableRulesUpgradeTest#aRestartHidesTheEarlierChildrenFromACancellationButNotFromABulkRedelivery",
          "LongCancellationTest#aChildIsLeasedDuringARollingUpgrade",
          "BacklogTurnsTest#sleepsEndInOneOrderDuringARollingUpgrade",
          "BacklogTurnsTest#dependentsAreUnblockedInOneOrderDuringARollingUpgrade",
          "BacklogTurnsTest#aResumeEndsAllHoldsAtOnceDuringARollingUpgrade",
          "DiagnosticsUpgradeTest#aReplacementStoresNoTraceInFormat19",
          "HealthWatchTest#anOlderRunRecoversAJobDuringARollingUpgrade",
          "HealthWatchTest#aWaitingDependentIsOverdueOnlyAfterARollingUpgrade",
          "HealthWatchTest#aSkippedDependentIsOverdueOnlyAfterARollingUpgrade",
          "Format21UpgradeTest#anyStepResetsTheBudgetInFormat20",
          "Format21UpgradeTest#aLeaseFromBeforeTheUpgradeIsNeverTakenBack",
          "RepeatedRetryTest#anEndedSleepIsRecordedOnlyAfterARollingUpgrade",
          "JobLimitsTest#createsKeepATenthFreeDuringARollingUpgrade",
          "OverdueCancellationTest#nothingChangesDuringARollingUpgrade",
          "DeclarationMarkerTest#markersAreLeftOnlyAfterARollingUpgrade",
          "EventRulesTest#anEarlyEventIsKeptOnlyAfterARollingUpgrade",
          "PurgedDependentsTest#aSuccessIsPurgedDuringARollingUpgrade",
          "LateCompletionTest#theCompletionAppliesDuringARollingUpgrade",
          "OverlapDeadlockTest#aWaitingExecutionBlocksItsKeyDuringARollingUpgrade",
          "RetentionTest#anOpenRedeliveryIsPurgedDuringARollingUpgrade",
          "LatestExecutionsTest#theyExpireDuringARollingUpgrade",
          "PauseTest#aPauseCoversTheOutageAfterItDuringARollingUpgrade",
          "UncertainCancellationTest#itIsRefusedDuringARollingUpgrade",
          "ExpiredPrefetchTest#itUsesAnAttemptDuringARollingUpgrade",
          "ExpiredPrefetchTest#theNewExclusionsWaitForARollingUpgrade",
          "ScheduleEditModelTest#anEditOnlyMovesTheNextTimeDuringARollingUpgrade",
          "HeldTimesTest#aSuccessEndsTheTroubleOfAPausedJobDuringARollingUpgrade",
          "HeldTimesTest#aPauseFromBeforeTheUpgradeStillSkips",
          "HeldTimesTest#theOldestTimeRunsUnreportedDuringARollingUpgrade",
          "HeldTimesTest#aTriggerStandsInForNothingDuringARollingUpgrade",
          "CustomerIsolationTest#aHoldEndsWithItsRateDuringARollingUpgrade",
          "CustomerIsolationTest#aReceiverThatHangsFillsItsQueueDuringARollingUpgrade",
          "CustomerIsolationTest#acceptedCallbacksFillTheirQueueDuringARollingUpgrade",
          "ExclusiveKeysTest#aSleepReleasesItsKeyDuringARollingUpgrade",
          "ExclusiveKeysTest#aBackoffKeepsItsShareDuringARollingUpgrade",
          "PendingExecutionTest#aTriggerAddsAConcurrentExecutionDuringARollingUpgrade",
          "FinalFailureUpgradeTest#theMarkerIsNoProgressDuringARollingUpgrade",
          "OldLimitsTest#queuesAreLimitedPerCluster",
          "OldLimitsTest#secretsAreLimitedPerCluster",
          "OldLimitsTest#apiKeysAreLimitedPerCluster",
          "OldLimitsTest#calendarsAreUnlimited");

  private static final int LOGS_BEFORE_TESTS = 50;

  private final List<ProbedLog> logs =
      LogFiles.readAll(LogFiles.RELEASED).stream()
          .filter(log -> log.steps().stream().anyMatch(step -> step.format() < LogFormat.NEWEST))
          .map(ProbedLog::of)
          .sorted(Comparator.comparingInt(ProbedLog::size))
          .toList();
  private final Map<String, Set<String>> gatesByTest = new HashMap<>();

  public GateDetector() {
    for (String test : TESTS) {
      assertTrue(passes(test, ""), test + " fails although no gate is forced");
      gatesByTest.put(test, Probes.gates());
    }
  }

  @Override
  public boolean test(String site) {
    String gate = Probes.gate(site, true);
    List<ProbedLog> reaching = logs.stream().filter(log -> log.gates().contains(gate)).toList();
    // A gate that only a test detects can be reached by nearly every log.
    return reaching.stream().limit(LOGS_BEFORE_TESTS).anyMatch(log -> log.detects(gate))
        || TESTS.stream()
            .anyMatch(test -> gatesByTest.get(test).contains(gate) && !passes(test, gate))
        || reaching.stream().skip(LOGS_BEFORE_TESTS).anyMatch(log -> log.detects(gate));
  }

  private static boolean passes(String test, String forcedGate) {
    Probes.reset(forcedGate);
    var method =
        DiscoverySelectors.selectMethod(
            GateDetector.class.getClassLoader(), "io.scheduleddb.scheduler." + test);
    SummaryGeneratingListener results = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(LauncherDiscoveryRequestBuilder.request().selectors(method).build(), results);
    return results.getSummary().getTestsSucceededCount() == 1;
  }
}
