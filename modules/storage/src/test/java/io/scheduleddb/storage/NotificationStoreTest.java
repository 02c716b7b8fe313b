package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.Notification.Kind;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.NotificationStore.Recipient;
import io.scheduleddb.api.store.NotificationStore.Waiting;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The [JobStore] contract for pending notifications.
class NotificationStoreTest extends StoreContract {
  private static Notification notification(String url, boolean alarm, long index, long job) {
    Notification.Place place = new Notification.Place(url, alarm, index, job, at(1));
    return new Notification(place, alarm ? Kind.PAUSED : Kind.COMPLETED, Outcome.TIMEOUT, 3, at(2));
  }

  private void add(Notification... notifications) {
    store.write(writer -> {
      List.of(notifications).forEach(writer.notifications()::add);
      return true;
    });
  }

  @Test
  void notificationsAreListedPerRecipientInLogOrder() {
    Notification first = notification("http://a", true, 7, 9);
    Notification second = notification("http://a", true, 8, 2);
    Notification third = notification("http://a", true, 8, 5);
    Notification success = notification("http://a", false, 1, 1);
    Notification other = notification("http://b", true, 1, 1);
    add(third, other, first, success, second);
    assertEquals(
        List.of(
            new Recipient("http://a", false),
            new Recipient("http://a", true),
            new Recipient("http://b", true)),
        store.reader().notifications().recipients(9));
    Recipient alarms = new Recipient("http://a", true);
    assertEquals(2, store.reader().notifications().recipients(2).size());
    assertEquals(
        List.of(first, second, third), store.reader().notifications().notifications(alarms, 9));
    assertEquals(List.of(first), store.reader().notifications().notifications(alarms, 1));
    assertEquals(new Waiting(3, third.place()), store.reader().notifications().waiting(alarms));
  }

  @Test
  void notificationsAreRemovedUpToAPosition() {
    Notification second = notification("http://a", true, 8, 2);
    Notification third = notification("http://a", true, 8, 5);
    add(notification("http://a", true, 7, 9), second, third, notification("http://b", true, 1, 1));
    assertEquals(2, store.<Integer>write(writer -> writer.notifications().remove(second.place())));
    assertEquals(0, store.<Integer>write(writer -> writer.notifications().remove(second.place())));
    assertEquals(
        List.of(third),
        store.reader().notifications().notifications(new Recipient("http://a", true), 9));
    assertEquals(2, store.reader().notifications().recipients(9).size());
  }

  @Test
  void defaultsAreRolledBackWithTheirTransaction() {
    JobNotifications all = new JobNotifications(new NotificationRule("http://a", 2), null);
    store.write(writer -> {
      writer.notifications().defaults(all);
      return true;
    });
    assertThrows(
        IllegalStateException.class,
        () ->
            store.write(writer -> {
              writer.notifications().defaults(JobNotifications.SILENT);
              throw new IllegalStateException("taken back");
            }));
    assertEquals(all, store.reader().notifications().defaults());
    assertEquals(all, store.<JobNotifications>write(writer -> writer.notifications().defaults()));
  }
}
