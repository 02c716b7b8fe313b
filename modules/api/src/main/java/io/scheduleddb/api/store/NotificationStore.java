package io.scheduleddb.api.store;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobNotifications;
import java.util.List;

/// The part of a [JobStore] that stores pending notifications.
public interface NotificationStore {

  /// Read operations.
  interface Reader {
    /// Returns up to `limit` recipients that have pending notifications.
    default List<Recipient> recipients(int limit) {
      return recipients(Recipient.BEFORE_ALL, limit);
    }

    /// Returns the recipients after `after`, ordered by address.
    List<Recipient> recipients(Recipient after, int limit);

    /// Returns up to `limit` pending notifications of a recipient, oldest first.
    List<Notification> notifications(Recipient recipient, int limit);

    /// Returns the number of a recipient's pending notifications and the position of the newest.
    Waiting waiting(Recipient recipient);

    /// Returns the cluster's default notification rules.
    JobNotifications defaults();
  }

  /// Write operations.
  interface Writer {
    void add(Notification notification);

    /// See [Reader#notifications].
    List<Notification> notifications(Recipient recipient, int limit);

    /// See [Reader#waiting].
    Waiting waiting(Recipient recipient);

    /// Removes a recipient's notifications up to and including `last`, and returns how many.
    int remove(Notification.Place last);

    JobNotifications defaults();

    void defaults(JobNotifications notifications);
  }

  /// The address of a destination, and whether a digest may replace the notifications for it.
  record Recipient(String address, boolean summarizable) {
    /// Sorts before every recipient.
    public static final Recipient BEFORE_ALL = new Recipient("", false);

    /// Returns the recipient of a notification.
    public static Recipient of(Notification.Place place) {
      return new Recipient(place.address(), place.summarizable());
    }
  }

  /// A summary of one recipient's pending notifications.
  ///
  /// @param count the number of notifications, including merged ones
  /// @param last the position of the newest
  record Waiting(int count, Notification.Place last) {}
}
