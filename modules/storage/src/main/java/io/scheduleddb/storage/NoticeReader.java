package io.scheduleddb.storage;

import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.store.NoticeStore;
import io.scheduleddb.storage.table.NoticeTable;
import java.util.List;
import java.util.function.Function;

/// Reads pending notices through the reader pool.
record NoticeReader(SqliteJobStore store) implements NoticeStore.Reader {
  @Override
  public List<NoticeStore.Recipient> recipients(NoticeStore.Recipient after, int limit) {
    return ask(table -> table.recipients(after, limit));
  }

  @Override
  public List<Notice> notices(NoticeStore.Recipient recipient, int limit) {
    return ask(table -> table.notices(recipient, limit));
  }

  @Override
  public NoticeStore.Waiting waiting(NoticeStore.Recipient recipient) {
    return ask(table -> table.waiting(recipient));
  }

  @Override
  public JobNotices defaults() {
    return ask(NoticeTable::defaults);
  }

  private <T> T ask(Function<NoticeTable, T> query) {
    return store.read(
        open -> open.readers().read(session -> query.apply(new NoticeTable(session))));
  }
}
