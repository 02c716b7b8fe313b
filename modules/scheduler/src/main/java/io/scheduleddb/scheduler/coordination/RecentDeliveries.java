package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.service.OverviewService.Activity;
import io.scheduleddb.api.service.OverviewService.Host;
import io.scheduleddb.api.service.OverviewService.Minute;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Statistics on the calls of the last hour. Each node collects them from the log, so they cover
/// the whole cluster. Thread-safe.
public final class RecentDeliveries {
  private static final int MINUTES = 60;

  /// The maximum number of hosts that are counted separately in each minute. Further hosts are
  /// counted together under an empty name.
  private static final int MAX_HOSTS = 100;

  /// The number of hosts that are reported.
  private static final int REPORTED_HOSTS = 20;

  private final TreeMap<Long, Count> minutes = new TreeMap<>();

  /// Caches the host of the last URL, because consecutive calls usually have the same URL.
  private String lastUrl = "";

  private String lastHost = "";

  /// The calls of a minute.
  private static final class Count {
    private int calls;
    private int failed;

    /// A histogram of lateness with power-of-two buckets: bucket `n` counts the calls that were at
    /// least 2^(n-1) and less than 2^n milliseconds late.
    private final int[] late = new int[Long.SIZE + 1];

    private final Map<String, HostCount> hosts = new HashMap<>();
  }

  private static final class HostCount {
    private int calls;
    private int failed;
    private long millis;
    private @Nullable String error;

    void add(HostCount other) {
      calls += other.calls;
      failed += other.failed;
      millis += other.millis;
      error = other.error == null ? error : other.error;
    }
  }

  /// Counts a finished attempt. Without a `url`, as for a worker job, it counts toward no host.
  public synchronized void ended(@Nullable String url, Attempt attempt) {
    Attempt.Result result = attempt.result();
    long minute = minute(result.endedAt());
    if (!minutes.isEmpty() && minute <= minutes.lastKey() - MINUTES) {
      return;
    }
    Count count = minutes.get(minute);
    if (count == null) {
      count = new Count();
      minutes.put(minute, count);
      minutes.headMap(minutes.lastKey() - MINUTES, true).clear();
    }
    boolean failed = result.errorType() != null;
    count.calls++;
    count.failed += failed ? 1 : 0;
    long late = Math.max(0, attempt.lateness().toMillis());
    count.late[Long.SIZE - Long.numberOfLeadingZeros(late)]++;
    if (url == null) {
      return;
    }
    String name = hostOf(url);
    HostCount host =
        count.hosts.computeIfAbsent(
            count.hosts.size() < MAX_HOSTS || count.hosts.containsKey(name) ? name : "",
            _ -> new HostCount());
    host.calls++;
    host.failed += failed ? 1 : 0;
    host.millis += Duration.between(result.startedAt(), result.endedAt()).toMillis();
    host.error = result.errorMessage() == null ? host.error : result.errorMessage();
  }

  private static long minute(Instant instant) {
    return Math.floorDiv(instant.getEpochSecond(), 60);
  }

  private String hostOf(String url) {
    if (!url.equals(lastUrl)) {
      lastHost = host(url);
      lastUrl = url;
    }
    return lastHost;
  }

  private static String host(String url) {
    try {
      HttpUrl read = HttpUrl.of(url);
      return read.authority();
    } catch (IllegalArgumentException e) {
      return "";
    }
  }

  /// Returns the activity of the last hour.
  ///
  /// @param started when this node began collecting
  public synchronized Activity since(Instant started, Instant now) {
    long first = minute(now) - MINUTES + 1;
    List<Minute> series = new ArrayList<>();
    Map<String, HostCount> hosts = new HashMap<>();
    minutes
        .tailMap(first, true)
        .forEach((minute, count) -> {
          series.add(
              new Minute(
                  Instant.ofEpochSecond(minute * 60),
                  count.calls,
                  count.failed,
                  late(count, 0.5),
                  late(count, 0.99)));
          count.hosts.forEach(
              (name, host) -> hosts.computeIfAbsent(name, _ -> new HostCount()).add(host));
        });
    Instant begin = Instant.ofEpochSecond(first * 60);
    return new Activity(
        started.isAfter(begin) ? started : begin,
        series,
        hosts.entrySet().stream()
            .sorted(
                Comparator.comparingInt(
                    (Map.Entry<String, HostCount> each) -> -each.getValue().calls))
            .limit(REPORTED_HOSTS)
            .map(each -> host(each.getKey(), each.getValue()))
            .toList());
  }

  private static Host host(String name, HostCount count) {
    Duration mean = Duration.ofMillis(count.millis / count.calls);
    return new Host(name, count.calls, count.failed, mean, count.error);
  }

  /// Returns a lateness percentile. The number of milliseconds is rounded up to a power of two.
  private static Duration late(Count count, double share) {
    long rest = (long) Math.ceil(count.calls * share);
    int digits = 0;
    while (digits < Long.SIZE - 1 && (rest -= count.late[digits]) > 0) {
      digits++;
    }
    return Duration.ofMillis(1L << digits);
  }
}
