package io.scheduleddb.api.store;

import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.JobNotices;
import java.util.List;

/// The part of a [JobStore] that stores pending notifications.
public interface NoticeStore {

  /// Read operations.
  interface Reader {
    /// Returns up to `limit` recipients that have pending notices.
    default List<Recipient> recipients(int limit) {
      return recipients(Recipient.BEFORE_ALL, limit);
    }

    /// Returns the recipients after `after`, ordered by address.
    List<Recipient> recipients(Recipient after, int limit);

    /// Returns up to `limit` pending notices of a recipient, oldest first.
    List<Notice> notices(Recipient recipient, int limit);

    /// Returns the number of a recipient's pending notices and the position of the newest.
    Waiting waiting(Recipient recipient);

    /// Returns the cluster's default notification rules.
    JobNotices defaults();
  }

  /// Write operations.
  interface Writer {
    void add(Notice notice);

    /// See [Reader#notices].
    List<Notice> notices(Recipient recipient, int limit);

    /// See [Reader#waiting].
    Waiting waiting(Recipient recipient);

    /// Removes a recipient's notices up to and including `last`, and returns how many.
    int remove(Notice.Place last);

    JobNotices defaults();

    void defaults(JobNotices notices);
  }

  /// A destination's URL, and whether the notices for it are alarms, which may be summarized when
  /// there are many.
  record Recipient(String url, boolean alarm) {
    /// Sorts before every recipient.
    public static final Recipient BEFORE_ALL = new Recipient("", false);

    /// Returns the recipient of a notification.
    public static Recipient of(Notice.Place place) {
      return new Recipient(place.url(), place.alarm());
    }
  }

  /// A summary of one recipient's pending notices.
  ///
  /// @param count the number of notices, including merged ones
  /// @param last the position of the newest
  record Waiting(int count, Notice.Place last) {}
}
