package io.scheduleddb.storage.table;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.Notification.Place;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.NotificationStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Pending notifications, and the default notification rules for jobs and queues that have none.
public final class NotificationTable implements NotificationStore.Reader, NotificationStore.Writer {
  private static final String ADD = "INSERT OR REPLACE " + CheckedTables.NOTIFICATION.into();
  private static final String REMOVE =
      "DELETE FROM notice WHERE url = ? AND alarm = ? AND (idx, job, due) <= (?, ?, ?)";

  /// Skips to the next recipient, past all notifications of the current one.
  private static final String NEXT_RECIPIENT =
      """
      SELECT url, alarm FROM notice WHERE (url, alarm) > (?, ?)
      ORDER BY url, alarm LIMIT 1\
      """;

  private static final String COLUMNS = CheckedTables.NOTIFICATION.select();
  private static final String NOTIFICATIONS =
      COLUMNS + "WHERE url = ? AND alarm = ? ORDER BY idx, job, due LIMIT ?";
  private static final String LAST =
      COLUMNS + "WHERE url = ? AND alarm = ? ORDER BY idx DESC, job DESC, due DESC LIMIT 1";
  private static final String COUNT =
      "SELECT min(sum(iif(kind = "
          + EnumCodes.NOTIFICATION.of(Notification.Kind.MERGED)
          + ", failures, 1)), "
          + Integer.MAX_VALUE
          + ") FROM notice WHERE url = ? AND alarm = ?";
  private static final String DEFAULTS = CheckedTables.NOTIFICATION_DEFAULT.select();
  private static final String SET_DEFAULTS =
      "INSERT OR REPLACE " + CheckedTables.NOTIFICATION_DEFAULT.into();

  private static final int NO_OUTCOME = -1;

  private final Session session;

  /// Cached, because every outcome needs it. Null if not loaded.
  private @Nullable JobNotifications defaults;

  public NotificationTable(Session session) {
    this.session = session;
  }

  /// Reads two columns: the failure rule and the success rule.
  static JobNotifications read(Row row) {
    NotificationRule onFailure = NotificationRule.parseOrNull(row.textOrNull());
    return JobNotifications.of(onFailure, NotificationRule.parseOrNull(row.textOrNull()));
  }

  static @Nullable String text(@Nullable NotificationRule rule) {
    return rule == null ? null : rule.text();
  }

  @Override
  public void add(Notification notification) {
    place(session.sql(ADD), notification.place())
        .number(EnumCodes.NOTIFICATION.of(notification.kind()))
        .number(outcomeCode(notification.outcome()))
        .number(notification.failures())
        .instant(notification.at())
        .checksum(CheckedTables.NOTIFICATION)
        .run();
  }

  @Override
  public int remove(Place last) {
    return place(session.sql(REMOVE), last).run();
  }

  private static SqlStatement place(SqlStatement statement, Place place) {
    return statement
        .text(place.address())
        .flag(place.summarizable())
        .number(place.index())
        .number(place.job())
        .instant(place.due());
  }

  @Override
  public List<NotificationStore.Recipient> recipients(
      NotificationStore.Recipient after, int limit) {
    List<NotificationStore.Recipient> found = new ArrayList<>();
    NotificationStore.Recipient last = after;
    while (last != null && found.size() < limit) {
      last =
          session
              .sql(NEXT_RECIPIENT)
              .text(last.address())
              .flag(last.summarizable())
              .first(row -> new NotificationStore.Recipient(row.text(), row.flag()));
      if (last != null) {
        found.add(last);
      }
    }
    return found;
  }

  @Override
  public List<Notification> notifications(NotificationStore.Recipient recipient, int limit) {
    return session
        .sql(NOTIFICATIONS)
        .text(recipient.address())
        .flag(recipient.summarizable())
        .number(limit)
        .all(NotificationTable::readNotification);
  }

  @Override
  public NotificationStore.Waiting waiting(NotificationStore.Recipient recipient) {
    Long count =
        session
            .sql(COUNT)
            .text(recipient.address())
            .flag(recipient.summarizable())
            .first(Row::number);
    Notification last =
        session
            .sql(LAST)
            .text(recipient.address())
            .flag(recipient.summarizable())
            .first(NotificationTable::readNotification);
    return new NotificationStore.Waiting(
        Objects.requireNonNull(count).intValue(), Objects.requireNonNull(last).place());
  }

  static int outcomeCode(@Nullable Outcome outcome) {
    return outcome == null ? NO_OUTCOME : EnumCodes.OUTCOME.of(outcome);
  }

  static @Nullable Outcome outcome(int code) {
    return code == NO_OUTCOME ? null : EnumCodes.OUTCOME.word(code);
  }

  private static Notification readNotification(Row row) {
    row.verify(CheckedTables.NOTIFICATION);
    Place place = new Place(row.text(), row.flag(), row.number(), row.number(), row.instant());
    return new Notification(
        place,
        EnumCodes.NOTIFICATION.word(row.code()),
        outcome(row.code()),
        row.code(),
        row.instant());
  }

  @Override
  public JobNotifications defaults() {
    JobNotifications known = defaults;
    if (known == null) {
      JobNotifications stored =
          session
              .sql(DEFAULTS)
              .first(row -> read(row.verify(CheckedTables.NOTIFICATION_DEFAULT).skip(1)));
      known = stored == null ? JobNotifications.NONE : stored;
      defaults = known;
    }
    return known;
  }

  @Override
  public void defaults(JobNotifications notifications) {
    session
        .sql(SET_DEFAULTS)
        .number(1)
        .text(text(notifications.onFailure()))
        .text(text(notifications.onSuccess()))
        .checksum(CheckedTables.NOTIFICATION_DEFAULT)
        .run();
    defaults = notifications;
  }

  /// Invalidates the cached defaults after a rollback.
  public void forget() {
    defaults = null;
  }
}
