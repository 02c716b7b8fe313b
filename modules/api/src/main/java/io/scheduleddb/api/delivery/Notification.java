package io.scheduleddb.api.delivery;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A pending notification about an execution.
///
/// @param place its position among the pending notifications
/// @param failures the job's consecutive failures; for [Kind#RECOVERED] and [Kind#ACKNOWLEDGED],
///   the number before that event; for [Kind#MERGED], [Kind#BACKLOG] and [Kind#DROPPED], a count
/// @param outcome null if the execution is still open
/// @param at when the event happened
public record Notification(
    Place place, Kind kind, @Nullable Outcome outcome, int failures, Instant at) {
  private static final String OVERFLOW_JOB = "notice-overflow";

  public static final int MAX_OVERFLOW_JOBS = 16;

  /// The header in which a notification job stores PagerDuty's routing key. Using a header lets the
  /// key be masked and refer to a stored secret. The key is moved into the body before the call.
  /// Users can't set this header.
  public static final String ROUTING_KEY_HEADER = "Scheduled-Routing-Key";

  /// The label of all notification jobs, including digests.
  public static final String LABEL = "notice";

  /// The label that links a notification job to the job that it reports on.
  public static final String JOB_LABEL = "notice_of";

  /// The label that holds the namespace of the job that the notification is about.
  public static final String NAMESPACE_LABEL = "notice_namespace";

  /// Returns whether a filter with these labels asks for notification jobs. They aren't the user's
  /// work, so bulk actions otherwise leave them out.
  public static boolean areSelectedBy(Map<String, String> labels) {
    return Stream.of(LABEL, JOB_LABEL, NAMESPACE_LABEL).anyMatch(labels::containsKey);
  }

  /// Returns a job name that [JobId#isNotification] recognizes. The time is padded to 13 digits, so
  /// that the name can't be confused with a user's job name such as `notice-2030-01-31`.
  public static String jobName(long index, long job, Instant due) {
    return String.format(Locale.ROOT, "notice-%d-%d-%013d", index, job, due.toEpochMilli());
  }

  /// Returns the name of the job that delivers this notification, which is the same on every
  /// leader.
  public String jobName() {
    String name = jobName(place.index(), place.job(), place.due());
    return place.isAboutFailures() ? name : name + "-ok";
  }

  /// Returns whether a job delivers a notification that isn't known to be from `on_success`.
  public static boolean mayReportTrouble(JobId job) {
    return job.isNotification() && !job.value().endsWith("-ok");
  }

  /// Returns the IDs of the overflow jobs, which deliver a namespace's notifications while it is at
  /// a limit. Each destination uses one at a time.
  public static List<JobId> overflowJobs(NamespaceName namespace) {
    return IntStream.range(0, MAX_OVERFLOW_JOBS)
        .mapToObj(i ->
            i == 0
                ? overflowJob(namespace)
                : new JobId(namespace.qualify("notice-0-" + i + "-0000000000000")))
        .toList();
  }

  /// Returns the first of the [#overflowJobs], which is the only one before log format 21.
  public static JobId overflowJob(NamespaceName namespace) {
    return new JobId(namespace.qualify(OVERFLOW_JOB));
  }

  /// Returns a copy with another log index and time.
  public Notification logged(long index, Instant time) {
    return new Notification(
        new Place(place.address, place.summarizable, index, place.job, place.due),
        kind,
        outcome,
        failures,
        time);
  }

  /// Returns a copy for the recipient of another place.
  public Notification to(Place other) {
    return new Notification(
        new Place(other.address, other.summarizable, place.index, place.job, place.due),
        kind,
        outcome,
        failures,
        at);
  }

  /// Returns the number of notifications that this notification represents.
  public int count() {
    return kind == Kind.MERGED ? failures : 1;
  }

  /// The event that a notification reports.
  public enum Kind {
    /// An execution failed.
    FAILED,
    /// An execution should have been delivered and wasn't.
    MISSED,
    /// An execution completed after earlier failures.
    RECOVERED,
    /// The job was paused after too many consecutive failures.
    PAUSED,
    /// An execution completed.
    COMPLETED,
    /// Several notifications were merged while a limit delayed them. `failures` holds their number.
    MERGED,
    /// An execution should have ended by now.
    OVERDUE,
    /// Several executions of a queue are overdue. The place names the oldest.
    BACKLOG,
    /// The job of an open alert was deleted or cancelled. Only alerting services get it.
    CLOSED,
    /// A user has ended the trouble of a recurring job without a success.
    ACKNOWLEDGED,
    /// A recurring job has dropped scheduled times without failing. The place names the oldest.
    DROPPED;

    /// Returns whether it reports that earlier trouble is over, and so resolves an alert.
    public boolean endsTrouble() {
      return this == RECOVERED || this == CLOSED || this == ACKNOWLEDGED;
    }

    /// Returns the name used in the API.
    public String text() {
      return (this == DROPPED ? MISSED : this).name().toLowerCase(Locale.ROOT);
    }
  }

  /// The key of a notification. Notifications for the same address are sorted in log order.
  ///
  /// @param address the text of the destination. If the destination comes from a namespace and not
  ///   from the cluster's settings, the text is prefixed with that namespace and a slash, because
  ///   secrets are resolved per namespace.
  /// @param summarizable whether a digest may replace it when there are many. That holds for
  ///   notifications from `on_failure`, except the alerts of recurring jobs.
  /// @param index the index of the log entry that caused it
  /// @param job the job's number
  /// @param due the scheduled time of the execution
  public record Place(String address, boolean summarizable, long index, long job, Instant due) {
    private static final Comparator<Place> ORDER =
        Comparator.comparingLong(Place::index)
            .thenComparingLong(Place::job)
            .thenComparing(Place::due);

    /// Returns the namespace that configured the recipient.
    public NamespaceName namespace() {
      return hasNamespace() ? NamespaceName.of(address) : NamespaceName.DEFAULT;
    }

    /// Returns the namespace of the job that delivers the notification. Anyone who can read that
    /// namespace can see the destination's address. A destination from the cluster's `settings` is
    /// therefore delivered from the default namespace, even if a team's rule inherited it. Only
    /// plain destinations are compared with `settings`, because other destinations have a namespace
    /// prefix only if the team configured them.
    public NamespaceName owner(JobNotifications settings) {
      NotificationDestination destination = destination();
      boolean isOfSettings = destination.isPlain() && settings.destinations().contains(destination);
      return isOfSettings ? NamespaceName.DEFAULT : namespace();
    }

    /// Returns the recipient.
    public NotificationDestination destination() {
      return NotificationDestination.parse(destinationText());
    }

    /// Returns whether the notification comes from an `on_failure` rule.
    public boolean isAboutFailures() {
      return summarizable || opensAlerts();
    }

    /// Returns whether the notification opens or resolves the alert of a recurring job, which a
    /// digest can't do.
    public boolean isRecurringAlert() {
      return !summarizable && opensAlerts();
    }

    private boolean opensAlerts() {
      return NotificationDestination.formatOf(destinationText()).opensAlerts();
    }

    private String destinationText() {
      return hasNamespace() ? NamespaceName.local(address) : address;
    }

    private boolean hasNamespace() {
      return NamespaceName.isValid(address.substring(0, Math.max(0, address.indexOf('/'))));
    }

    /// Returns whether this notification comes after another one for the same recipient.
    public boolean isBehind(Place other) {
      return ORDER.compare(this, other) > 0;
    }
  }
}
