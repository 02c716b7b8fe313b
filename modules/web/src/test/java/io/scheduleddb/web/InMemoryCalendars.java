package io.scheduleddb.web;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.service.CalendarService;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// Stores calendars in memory.
public final class InMemoryCalendars implements CalendarService {
  private static final Instant NOW = InMemoryScheduling.NOW;

  private final ConcurrentSkipListMap<String, Calendar> all = new ConcurrentSkipListMap<>();

  /// If set, storing a calendar fails with this exception.
  public volatile @Nullable ProblemException refusal;

  @Override
  public Reply.CalendarStored put(
      String name, Exclusions exclusions, @Nullable String description) {
    if (refusal != null) {
      throw refusal;
    }
    Calendar calendar = new Calendar(name, exclusions, description, 1, NOW, NOW);
    return new Reply.CalendarStored(calendar, all.put(name, calendar) == null);
  }

  @Override
  public Calendar preview(
      String name, Exclusions exclusions, @Nullable String description, Instant now) {
    return new Calendar(name, exclusions, description, 1, now, now);
  }

  @Override
  public List<LocalDateTime> startTimes(
      Exclusions.Rule rule, LocalDateTime from, LocalDateTime to, int most) {
    return ScheduleCalculator.startTimes(rule, from, to, most);
  }

  @Override
  public void delete(String name) {
    all.remove(name);
  }

  @Override
  public Calendar calendar(String name, Consistency consistency) {
    Calendar calendar = all.get(name);
    if (calendar == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "there is no calendar " + name);
    }
    return calendar;
  }

  @Override
  public ResultPage<Calendar, String> calendars(String after, int limit, Consistency consistency) {
    List<Calendar> behind = List.copyOf(all.tailMap(after, false).values());
    List<Calendar> page = behind.stream().limit(limit).toList();
    return new ResultPage<>(page, behind.size() > limit ? page.getLast().name() : null);
  }
}
