package io.scheduleddb.storage.table;

import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.delivery.Notice.Place;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.store.NoticeStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Pending notices, and the default notification rules for jobs and queues that have none.
public final class NoticeTable implements NoticeStore.Reader, NoticeStore.Writer {
  private static final String ADD = "INSERT OR REPLACE " + CheckedTables.NOTICE.into();
  private static final String REMOVE =
      "DELETE FROM notice WHERE url = ? AND alarm = ? AND (idx, job, due) <= (?, ?, ?)";

  /// Skips to the next recipient, past all notices of the current one.
  private static final String NEXT_RECIPIENT =
      """
      SELECT url, alarm FROM notice WHERE (url, alarm) > (?, ?)
      ORDER BY url, alarm LIMIT 1\
      """;

  private static final String COLUMNS = CheckedTables.NOTICE.select();
  private static final String NOTICES =
      COLUMNS + "WHERE url = ? AND alarm = ? ORDER BY idx, job, due LIMIT ?";
  private static final String LAST =
      COLUMNS + "WHERE url = ? AND alarm = ? ORDER BY idx DESC, job DESC, due DESC LIMIT 1";
  private static final String COUNT =
      "SELECT min(sum(iif(kind = "
          + EnumCodes.NOTICE.of(Notice.Kind.MERGED)
          + ", failures, 1)), "
          + Integer.MAX_VALUE
          + ") FROM notice WHERE url = ? AND alarm = ?";
  private static final String DEFAULTS = CheckedTables.NOTICE_DEFAULT.select();
  private static final String SET_DEFAULTS =
      "INSERT OR REPLACE " + CheckedTables.NOTICE_DEFAULT.into();

  private final Session session;

  /// Cached, because every outcome needs it. Null if not loaded.
  private @Nullable JobNotices defaults;

  public NoticeTable(Session session) {
    this.session = session;
  }

  /// Reads two columns: the failure rule and the success rule.
  static JobNotices read(Row row) {
    NoticeRule onFailure = NoticeRule.parseOrNull(row.textOrNull());
    return JobNotices.of(onFailure, NoticeRule.parseOrNull(row.textOrNull()));
  }

  static @Nullable String text(@Nullable NoticeRule rule) {
    return rule == null ? null : rule.text();
  }

  @Override
  public void add(Notice notice) {
    place(session.sql(ADD), notice.place())
        .number(EnumCodes.NOTICE.of(notice.kind()))
        .number(EnumCodes.OUTCOME.of(notice.outcome()))
        .number(notice.failures())
        .instant(notice.at())
        .checksum(CheckedTables.NOTICE)
        .run();
  }

  @Override
  public int remove(Place last) {
    return place(session.sql(REMOVE), last).run();
  }

  private static SqlStatement place(SqlStatement statement, Place place) {
    return statement
        .text(place.url())
        .flag(place.alarm())
        .number(place.index())
        .number(place.job())
        .instant(place.due());
  }

  @Override
  public List<NoticeStore.Recipient> recipients(NoticeStore.Recipient after, int limit) {
    List<NoticeStore.Recipient> found = new ArrayList<>();
    NoticeStore.Recipient last = after;
    while (last != null && found.size() < limit) {
      last =
          session
              .sql(NEXT_RECIPIENT)
              .text(last.url())
              .flag(last.alarm())
              .first(row -> new NoticeStore.Recipient(row.text(), row.flag()));
      if (last != null) {
        found.add(last);
      }
    }
    return found;
  }

  @Override
  public List<Notice> notices(NoticeStore.Recipient recipient, int limit) {
    return session
        .sql(NOTICES)
        .text(recipient.url())
        .flag(recipient.alarm())
        .number(limit)
        .all(NoticeTable::readNotice);
  }

  @Override
  public NoticeStore.Waiting waiting(NoticeStore.Recipient recipient) {
    Long count =
        session.sql(COUNT).text(recipient.url()).flag(recipient.alarm()).first(Row::number);
    Notice last =
        session
            .sql(LAST)
            .text(recipient.url())
            .flag(recipient.alarm())
            .first(NoticeTable::readNotice);
    return new NoticeStore.Waiting(
        Objects.requireNonNull(count).intValue(), Objects.requireNonNull(last).place());
  }

  private static Notice readNotice(Row row) {
    row.verify(CheckedTables.NOTICE);
    Place place = new Place(row.text(), row.flag(), row.number(), row.number(), row.instant());
    return new Notice(
        place,
        EnumCodes.NOTICE.word(row.code()),
        EnumCodes.OUTCOME.word(row.code()),
        row.code(),
        row.instant());
  }

  @Override
  public JobNotices defaults() {
    JobNotices known = defaults;
    if (known == null) {
      JobNotices stored =
          session
              .sql(DEFAULTS)
              .first(row -> read(row.verify(CheckedTables.NOTICE_DEFAULT).skip(1)));
      known = stored == null ? JobNotices.NONE : stored;
      defaults = known;
    }
    return known;
  }

  @Override
  public void defaults(JobNotices notices) {
    session
        .sql(SET_DEFAULTS)
        .number(1)
        .text(text(notices.onFailure()))
        .text(text(notices.onSuccess()))
        .checksum(CheckedTables.NOTICE_DEFAULT)
        .run();
    defaults = notices;
  }

  /// Invalidates the cached defaults after a rollback.
  public void forget() {
    defaults = null;
  }
}
