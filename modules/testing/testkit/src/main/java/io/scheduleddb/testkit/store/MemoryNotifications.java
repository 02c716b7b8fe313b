package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.Notification.Place;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.store.NotificationStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;

/// The notifications of one transaction.
record MemoryNotifications(Tables tables, MemoryWriter writer) implements NotificationStore.Writer {
  static final Comparator<Place> ORDER =
      Comparator.comparing(Place::address)
          .thenComparing(Place::summarizable)
          .thenComparingLong(Place::index)
          .thenComparingLong(Place::job)
          .thenComparing(Place::due);

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements NotificationStore.Reader {
    @Override
    public List<NotificationStore.Recipient> recipients(
        NotificationStore.Recipient after, int limit) {
      Place last =
          new Place(
              after.address(), after.summarizable(), Long.MAX_VALUE, Long.MAX_VALUE, Instant.MAX);
      return store.committed(tables ->
          tables.notifications.tailMap(last, false).keySet().stream()
              .map(place -> new NotificationStore.Recipient(place.address(), place.summarizable()))
              .distinct()
              .limit(limit)
              .toList());
    }

    @Override
    public List<Notification> notifications(NotificationStore.Recipient recipient, int limit) {
      return store.committed(
          tables -> of(tables, recipient).values().stream().limit(limit).toList());
    }

    @Override
    public NotificationStore.Waiting waiting(NotificationStore.Recipient recipient) {
      return store.committed(tables -> MemoryNotifications.waiting(tables, recipient));
    }

    @Override
    public JobNotifications defaults() {
      return store.committed(MemoryNotifications::defaults);
    }
  }

  private static NavigableMap<Place, Notification> of(
      Tables tables, NotificationStore.Recipient recipient) {
    return upTo(
        tables,
        new Place(
            recipient.address(),
            recipient.summarizable(),
            Long.MAX_VALUE,
            Long.MAX_VALUE,
            Instant.MAX));
  }

  private static NavigableMap<Place, Notification> upTo(Tables tables, Place last) {
    Place first =
        new Place(last.address(), last.summarizable(), Long.MIN_VALUE, Long.MIN_VALUE, Instant.MIN);
    return tables.notifications.subMap(first, true, last, true);
  }

  private static JobNotifications defaults(Tables tables) {
    return tables.notificationDefaults.getOrDefault(Tables.ONLY, JobNotifications.NONE);
  }

  @Override
  public void add(Notification notification) {
    writer.set(tables.notifications, notification.place(), notification);
  }

  @Override
  public List<Notification> notifications(NotificationStore.Recipient recipient, int limit) {
    return of(tables, recipient).values().stream().limit(limit).toList();
  }

  @Override
  public NotificationStore.Waiting waiting(NotificationStore.Recipient recipient) {
    return waiting(tables, recipient);
  }

  private static NotificationStore.Waiting waiting(
      Tables tables, NotificationStore.Recipient recipient) {
    NavigableMap<Place, Notification> all = of(tables, recipient);
    return new NotificationStore.Waiting(
        all.values().stream().mapToInt(Notification::count).sum(), all.lastKey());
  }

  @Override
  public int remove(Place last) {
    List<Place> gone = List.copyOf(upTo(tables, last).keySet());
    gone.forEach(place -> writer.set(tables.notifications, place, null));
    return gone.size();
  }

  @Override
  public JobNotifications defaults() {
    return defaults(tables);
  }

  @Override
  public void defaults(JobNotifications notifications) {
    writer.set(tables.notificationDefaults, Tables.ONLY, notifications);
  }
}
