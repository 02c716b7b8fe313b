package io.scheduleddb.api.delivery;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;

/// Something that somebody is still to be told: how an occurrence ended, and what that means.
///
/// @param place where it stands among those that wait
/// @param failures how many occurrences of the job have failed in a row; before a [Kind#RECOVERED],
///   had
/// @param at when it came about
public record Notice(Place place, Kind kind, Outcome outcome, int failures, Instant at) {
  private static final String OVERFLOW_JOB = "notice-overflow";

  /// Returns the id of the one job that carries a namespace's notifications while it is at a limit.
  public static JobId overflowJob(NamespaceName namespace) {
    return new JobId(namespace.qualify(OVERFLOW_JOB));
  }

  /// Returns how many notifications this stands for.
  public int count() {
    return kind == Kind.MERGED ? failures : 1;
  }

  /// What it is about.
  public enum Kind {
    /// An occurrence failed.
    FAILED,
    /// An occurrence should have been delivered and wasn't.
    MISSED,
    /// Occurrences had failed, and this one was completed.
    RECOVERED,
    /// The last of too many failures in a row: the job is paused.
    PAUSED,
    /// An occurrence was completed.
    COMPLETED,
    /// Stands for `failures` notifications that were merged while they were held at a limit.
    MERGED;

    /// The name in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// Notices for one address come in the order of the log.
  ///
  /// @param url who is to be told; when a namespace says so and not the cluster, the name of that
  ///   and a slash stand before it, for its secrets are others
  /// @param alarm whether it is of the kinds that needn't be told one by one when there are many
  /// @param index of the log entry with which it came about
  /// @param job the number of the job
  /// @param due the due instant of the occurrence
  public record Place(String url, boolean alarm, long index, long job, Instant due) {
    private static final Comparator<Place> ORDER =
        Comparator.comparingLong(Place::index)
            .thenComparingLong(Place::job)
            .thenComparing(Place::due);

    /// The namespace that says who is told.
    public NamespaceName namespace() {
      return hasNamespace() ? NamespaceName.of(url) : NamespaceName.DEFAULT;
    }

    /// Returns the namespace of the job that delivers the notification. Readers of that namespace
    /// see the address, so an address from the settings stays in the default one, even when a
    /// team's rule has inherited it.
    public NamespaceName owner(JobNotices settings) {
      boolean isOfSettings =
          Stream.of(settings.onFailure(), settings.onSuccess())
              .anyMatch(rule -> rule != null && address().equals(rule.url()));
      return isOfSettings ? NamespaceName.DEFAULT : namespace();
    }

    /// Who is to be told.
    public String address() {
      return hasNamespace() ? NamespaceName.local(url) : url;
    }

    private boolean hasNamespace() {
      return NamespaceName.isValid(url.substring(0, Math.max(0, url.indexOf('/'))));
    }

    /// Whether it comes behind another one of the same recipient.
    public boolean isBehind(Place other) {
      return ORDER.compare(this, other) > 0;
    }
  }
}
