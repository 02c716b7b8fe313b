package io.scheduleddb.api.store;

import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.JobNotices;
import java.util.List;

/// Port: the part of a [JobStore] that keeps what somebody is still to be told.
public interface NoticeStore {

  /// The reading side.
  interface Reader {
    /// Who is to be told something, and of which kinds; at most `limit`.
    default List<Recipient> recipients(int limit) {
      return recipients(Recipient.BEFORE_ALL, limit);
    }

    /// Returns the recipients after this one, in the order of their addresses.
    List<Recipient> recipients(Recipient after, int limit);

    /// What they are to be told, the oldest first; at most `limit`.
    List<Notice> notices(Recipient recipient, int limit);

    /// How much that is, and where it ends now.
    Waiting waiting(Recipient recipient);

    /// What is said for all jobs.
    JobNotices defaults();
  }

  /// The writing side.
  interface Writer {
    void add(Notice notice);

    /// As [Reader#notices].
    List<Notice> notices(Recipient recipient, int limit);

    /// As [Reader#waiting].
    Waiting waiting(Recipient recipient);

    /// Removes what stands up to `last`, for the same recipient; returns how much that was.
    int remove(Notice.Place last);

    JobNotices defaults();

    void defaults(JobNotices notices);
  }

  /// An address, and whether it is about alarms.
  record Recipient(String url, boolean alarm) {
    /// Sorts before every recipient.
    public static final Recipient BEFORE_ALL = new Recipient("", false);

    /// Returns the recipient of a notification.
    public static Recipient of(Notice.Place place) {
      return new Recipient(place.url(), place.alarm());
    }
  }

  /// Notices that wait for one recipient.
  ///
  /// @param count including those that were merged
  /// @param last the newest of them
  record Waiting(int count, Notice.Place last) {}
}
