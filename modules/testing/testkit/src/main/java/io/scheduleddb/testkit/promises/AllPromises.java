package io.scheduleddb.testkit.promises;

import java.util.List;

/// The guarantees that are checked in each randomized run.
final class AllPromises {
  private AllPromises() {}

  static List<Promise> all() {
    return List.of(
        new AcknowledgedIsKept(),
        new NeverEarly(),
        new TriedForLongEnough(),
        new OneOutcomeEach(),
        new AtLeastOnce(),
        new AtMostOnce(),
        new UnknownOnlyIfClaimed(),
        new UnrecordedCallsAreUncertain(),
        new StableIdAndFence(),
        new FenceIncreases(),
        new NothingStartsAfterCancelled(),
        new ReadsSeeWhatWasAcknowledged(),
        new ReplicasAgree(),
        new NeitherSkippedNorDoubled(),
        new LimitsHold(),
        new RatesHold(),
        new QueueOrderHolds(),
        new OverlapsByPolicyOnly(),
        new OnlyPoliciesDropWork(),
        new OneTimeExecutionsNeverOverlap(),
        new NothingExcludedStarts(),
        new RetriesStartOnRequest(),
        new CancelledExecutionsStayEnded(),
        new AttemptsKeepTheirRequest(),
        new DeliveryPauseHolds(),
        new RedeliveriesAreMade(),
        new FailingJobsArePaused(),
        new NotificationsArrive(),
        new StreaksAreReported(),
        new AlertsStayInOrder(),
        new SecretsStayCurrent(),
        new BulkActionsHitTheirJobs(),
        new PausesFollowPolicies());
  }
}
