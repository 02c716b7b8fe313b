package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.delivery.Notice.Kind;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.NoticeStore.Recipient;
import io.scheduleddb.api.store.NoticeStore.Waiting;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The [JobStore] contract for pending notices.
class NoticeStoreTest extends StoreContract {
  private static Notice notice(String url, boolean alarm, long index, long job) {
    Notice.Place place = new Notice.Place(url, alarm, index, job, at(1));
    return new Notice(place, alarm ? Kind.PAUSED : Kind.COMPLETED, Outcome.TIMEOUT, 3, at(2));
  }

  private void add(Notice... notices) {
    store.write(writer -> {
      List.of(notices).forEach(writer.notices()::add);
      return true;
    });
  }

  @Test
  void noticesAreListedPerRecipientInLogOrder() {
    Notice first = notice("http://a", true, 7, 9);
    Notice second = notice("http://a", true, 8, 2);
    Notice third = notice("http://a", true, 8, 5);
    Notice success = notice("http://a", false, 1, 1);
    Notice other = notice("http://b", true, 1, 1);
    add(third, other, first, success, second);
    assertEquals(
        List.of(
            new Recipient("http://a", false),
            new Recipient("http://a", true),
            new Recipient("http://b", true)),
        store.reader().notices().recipients(9));
    Recipient alarms = new Recipient("http://a", true);
    assertEquals(2, store.reader().notices().recipients(2).size());
    assertEquals(List.of(first, second, third), store.reader().notices().notices(alarms, 9));
    assertEquals(List.of(first), store.reader().notices().notices(alarms, 1));
    assertEquals(new Waiting(3, third.place()), store.reader().notices().waiting(alarms));
  }

  @Test
  void noticesAreRemovedUpToAPosition() {
    Notice second = notice("http://a", true, 8, 2);
    Notice third = notice("http://a", true, 8, 5);
    add(notice("http://a", true, 7, 9), second, third, notice("http://b", true, 1, 1));
    assertEquals(2, store.<Integer>write(writer -> writer.notices().remove(second.place())));
    assertEquals(0, store.<Integer>write(writer -> writer.notices().remove(second.place())));
    assertEquals(
        List.of(third), store.reader().notices().notices(new Recipient("http://a", true), 9));
    assertEquals(2, store.reader().notices().recipients(9).size());
  }

  @Test
  void defaultsAreRolledBackWithTheirTransaction() {
    JobNotices all = new JobNotices(new NoticeRule("http://a", 2), null);
    store.write(writer -> {
      writer.notices().defaults(all);
      return true;
    });
    assertThrows(
        IllegalStateException.class,
        () ->
            store.write(writer -> {
              writer.notices().defaults(JobNotices.SILENT);
              throw new IllegalStateException("taken back");
            }));
    assertEquals(all, store.reader().notices().defaults());
    assertEquals(all, store.<JobNotices>write(writer -> writer.notices().defaults()));
  }
}
