package io.scheduleddb.web.observe;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.service.CalendarService;
import java.time.Instant;
import java.util.concurrent.locks.ReentrantLock;

/// Counts the calendars whose dates run out. Calendars can be large, so each scrape examines only
/// some, and the count changes when all have been examined.
final class CalendarGauge {
  private static final int MAX_CALENDARS_PER_SCRAPE = 200;
  private static final int MAX_CHARS_PER_SCRAPE = 1 << 20;

  private final ReentrantLock examining = new ReentrantLock();
  private String after = "";
  private int counted;
  private volatile int total;

  CalendarGauge(MeterFactory meterFactory) {
    meterFactory.gauge(
        "scheduled_db_calendars_expiring",
        "Calendars whose dates have run out or will within 60 days",
        () -> total);
  }

  /// Examines the next calendars, unless another scrape is doing so.
  void show(CalendarService calendars, Instant now) {
    if (examining.tryLock()) {
      try {
        examine(calendars.calendars(after, MAX_CALENDARS_PER_SCRAPE, Consistency.LOCAL), now);
      } finally {
        examining.unlock();
      }
    }
  }

  private void examine(ResultPage<Calendar, String> page, Instant now) {
    int chars = 0;
    while (chars < MAX_CHARS_PER_SCRAPE && page.items().hasNext()) {
      Calendar calendar = page.items().next();
      counted += calendar.datesEndOn(now) == null ? 0 : 1;
      chars += calendar.exclusions().length();
      after = calendar.name();
    }
    if (page.next() == null && !page.items().hasNext()) {
      total = counted;
      counted = 0;
      after = "";
    }
  }
}
