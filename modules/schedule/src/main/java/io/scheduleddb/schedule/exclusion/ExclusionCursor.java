package io.scheduleddb.schedule.exclusion;

import io.scheduleddb.api.schedule.WorkMeter;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Looks up instants in an [ExclusionIndex]. Lookups are fastest when the instants are in ascending
/// order. Not thread-safe.
///
/// Local exclusions apply to wall-clock time. If a DST transition occurs within a span, the span is
/// cut off there, and the time after the transition is looked up separately. Skipped and repeated
/// hours therefore need no special handling.
///
/// # Rules
///
/// A rule excludes an instant only if one of its spans begins shortly before that instant, so a
/// single lookup doesn't need to search ahead. In a series of nearby lookups, the cursor also
/// searches ahead for the rule's next span, and skips the rule until then. How far it searches
/// grows with the series: once the lookups cover 30 days, the cursor searches 30 days ahead. A rule
/// that rarely matches is therefore evaluated a few times per series instead of once per lookup.
public final class ExclusionCursor {
  private static final long MAX_LOOKAHEAD_SECONDS = Duration.ofDays(366).toSeconds();

  /// The cursor doesn't search ahead if two lookups are further apart than this, because that would
  /// cost more than it saves.
  private static final long MAX_GAP_SECONDS = Duration.ofDays(8).toSeconds();

  /// Fixed costs in steps of [WorkMeter].
  private static final int LOOKUP_COST = 6;

  private static final int RULE_COST = 10;
  private static final int SKIPPED_RULES_PER_STEP = 16;

  private final WorkMeter meter = WorkMeter.current();
  private final ExclusionIndex index;
  private final ZoneId zone;

  /// For each rule, the epoch second up to which the rule is known to exclude nothing, starting
  /// from `previous`.
  private final long[] quietUntil;

  private long allQuietUntil;
  private Instant first = Instant.MAX;
  private Instant previous = Instant.MAX;

  /// @param zone the time zone for the exclusions in `index` that don't specify their own
  public ExclusionCursor(ExclusionIndex index, ZoneId zone) {
    this.index = index;
    this.zone = zone;
    this.quietUntil = new long[index.rules().size()];
  }

  /// Returns the end of the first span that excludes `at`, or null if none does. [Instant#MAX]
  /// means that the span never ends.
  public @Nullable Instant end(Instant at) {
    meter.charge(LOOKUP_COST);
    Instant exact = index.exactEnd(at);
    if (exact != null) {
      return exact;
    }
    ZoneRules rules = zone.getRules();
    ZoneOffset offset = rules.getOffset(at);
    LocalDateTime end = index.localEnd(LocalDateTime.ofInstant(at, offset));
    if (end == null) {
      return endOfRules(at);
    }
    return end.equals(LocalDateTime.MAX) ? Instant.MAX : cut(end.toInstant(offset), at, rules);
  }

  private @Nullable Instant endOfRules(Instant at) {
    long lookahead = moveTo(at);
    long second = at.getEpochSecond();
    if (second < allQuietUntil) {
      return null;
    }
    List<ExclusionIndex.Rule> rules = index.rules();
    meter.charge(rules.size() / SKIPPED_RULES_PER_STEP);
    long earliest = Long.MAX_VALUE;
    for (int i = 0; i < rules.size(); i++) {
      Instant end = second < quietUntil[i] ? null : endOfRule(i, at, lookahead);
      if (end != null) {
        return end;
      }
      earliest = Math.min(earliest, quietUntil[i]);
    }
    allQuietUntil = earliest;
    return null;
  }

  /// Notes a lookup and returns how many seconds to search ahead.
  private long moveTo(Instant at) {
    if (at.isBefore(previous)) {
      Arrays.fill(quietUntil, Long.MIN_VALUE);
      allQuietUntil = Long.MIN_VALUE;
      first = at;
      previous = at;
    }
    long gap = at.getEpochSecond() - previous.getEpochSecond();
    previous = at;
    return gap > MAX_GAP_SECONDS
        ? 0
        : Math.min(at.getEpochSecond() - first.getEpochSecond(), MAX_LOOKAHEAD_SECONDS);
  }

  private @Nullable Instant endOfRule(int number, Instant at, long lookahead) {
    meter.charge(RULE_COST);
    ExclusionIndex.Rule rule = index.rules().get(number);
    ZoneId ruleZone = rule.zone() == null ? zone : rule.zone();
    ZoneRules rules = ruleZone.getRules();
    ZoneOffset offset = rules.getOffset(at);
    LocalDateTime local = LocalDateTime.ofInstant(at, offset);
    LocalDateTime horizon = local.plusSeconds(lookahead);
    Duration length = rule.spans().length();
    LocalDateTime begin = rule.spans().firstAfter(local.minus(length), horizon, ruleZone);
    if (begin != null && !begin.isAfter(local)) {
      return cut(begin.plus(length).toInstant(offset), at, rules);
    }
    if (lookahead > 0) {
      Instant quiet = (begin == null ? horizon : begin).toInstant(offset);
      quietUntil[number] = cut(quiet, at, rules).getEpochSecond();
    }
    return null;
  }

  /// Returns `end`, or the first DST transition after `at` if that comes earlier.
  private static Instant cut(Instant end, Instant at, ZoneRules rules) {
    ZoneOffsetTransition transition = rules.nextTransition(at);
    return transition != null && transition.getInstant().isBefore(end)
        ? transition.getInstant()
        : end;
  }
}
