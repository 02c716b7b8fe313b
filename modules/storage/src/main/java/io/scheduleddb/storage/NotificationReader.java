package io.scheduleddb.storage;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.store.NotificationStore;
import io.scheduleddb.storage.table.NotificationTable;
import java.util.List;
import java.util.function.Function;

/// Reads pending notifications through the reader pool.
record NotificationReader(SqliteJobStore store) implements NotificationStore.Reader {
  @Override
  public List<NotificationStore.Recipient> recipients(
      NotificationStore.Recipient after, int limit) {
    return ask(table -> table.recipients(after, limit));
  }

  @Override
  public List<Notification> notifications(NotificationStore.Recipient recipient, int limit) {
    return ask(table -> table.notifications(recipient, limit));
  }

  @Override
  public NotificationStore.Waiting waiting(NotificationStore.Recipient recipient) {
    return ask(table -> table.waiting(recipient));
  }

  @Override
  public JobNotifications defaults() {
    return ask(NotificationTable::defaults);
  }

  private <T> T ask(Function<NotificationTable, T> query) {
    return store.query(session -> query.apply(new NotificationTable(session)));
  }
}
