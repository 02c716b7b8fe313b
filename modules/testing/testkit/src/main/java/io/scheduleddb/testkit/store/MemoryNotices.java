package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.delivery.Notice.Place;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.store.NoticeStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;

/// The notices of one transaction.
record MemoryNotices(Tables tables, MemoryWriter writer) implements NoticeStore.Writer {
  static final Comparator<Place> ORDER =
      Comparator.comparing(Place::url)
          .thenComparing(Place::alarm)
          .thenComparingLong(Place::index)
          .thenComparingLong(Place::job)
          .thenComparing(Place::due);

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements NoticeStore.Reader {
    @Override
    public List<NoticeStore.Recipient> recipients(NoticeStore.Recipient after, int limit) {
      Place last =
          new Place(after.url(), after.alarm(), Long.MAX_VALUE, Long.MAX_VALUE, Instant.MAX);
      return store.committed(tables ->
          tables.notices.tailMap(last, false).keySet().stream()
              .map(place -> new NoticeStore.Recipient(place.url(), place.alarm()))
              .distinct()
              .limit(limit)
              .toList());
    }

    @Override
    public List<Notice> notices(NoticeStore.Recipient recipient, int limit) {
      return store.committed(
          tables -> of(tables, recipient).values().stream().limit(limit).toList());
    }

    @Override
    public NoticeStore.Waiting waiting(NoticeStore.Recipient recipient) {
      return store.committed(tables -> MemoryNotices.waiting(tables, recipient));
    }

    @Override
    public JobNotices defaults() {
      return store.committed(MemoryNotices::defaults);
    }
  }

  private static NavigableMap<Place, Notice> of(Tables tables, NoticeStore.Recipient recipient) {
    return upTo(
        tables,
        new Place(recipient.url(), recipient.alarm(), Long.MAX_VALUE, Long.MAX_VALUE, Instant.MAX));
  }

  private static NavigableMap<Place, Notice> upTo(Tables tables, Place last) {
    Place first = new Place(last.url(), last.alarm(), Long.MIN_VALUE, Long.MIN_VALUE, Instant.MIN);
    return tables.notices.subMap(first, true, last, true);
  }

  private static JobNotices defaults(Tables tables) {
    return tables.noticeDefaults.getOrDefault(Tables.ONLY, JobNotices.NONE);
  }

  @Override
  public void add(Notice notice) {
    writer.set(tables.notices, notice.place(), notice);
  }

  @Override
  public List<Notice> notices(NoticeStore.Recipient recipient, int limit) {
    return of(tables, recipient).values().stream().limit(limit).toList();
  }

  @Override
  public NoticeStore.Waiting waiting(NoticeStore.Recipient recipient) {
    return waiting(tables, recipient);
  }

  private static NoticeStore.Waiting waiting(Tables tables, NoticeStore.Recipient recipient) {
    NavigableMap<Place, Notice> all = of(tables, recipient);
    return new NoticeStore.Waiting(
        all.values().stream().mapToInt(Notice::count).sum(), all.lastKey());
  }

  @Override
  public int remove(Place last) {
    List<Place> gone = List.copyOf(upTo(tables, last).keySet());
    gone.forEach(place -> writer.set(tables.notices, place, null));
    return gone.size();
  }

  @Override
  public JobNotices defaults() {
    return defaults(tables);
  }

  @Override
  public void defaults(JobNotices notices) {
    writer.set(tables.noticeDefaults, Tables.ONLY, notices);
  }
}
