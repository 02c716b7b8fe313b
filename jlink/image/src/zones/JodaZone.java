import io.scheduleddb.server.zones.ZoneRulesBuilder;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneOffsetTransitionRule;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.joda.time.DateTimeZone;

/// Converts a zone of Joda-Time to the rules that `java.time` uses.
///
/// Joda-Time exposes a zone's changes but not the yearly rules behind them. The rules are therefore
/// derived from the changes in 28 distant years, in which every date falls on every weekday. The
/// result is compared with Joda-Time at every change, so a wrong derivation fails the build.
record JodaZone(DateTimeZone zone) {
  private static final Instant START = Instant.parse("0001-01-01T00:00:00Z");

  /// No zone lists individual changes this late.
  private static final Instant SAMPLE_START = Instant.parse("2201-01-01T00:00:00Z");

  private static final int SAMPLE_YEARS = 28;
  private static final Instant SAMPLE_END =
      SAMPLE_START.atOffset(ZoneOffset.UTC).plusYears(SAMPLE_YEARS).toInstant();
  private static final Instant VERIFIED_END = Instant.parse("2305-01-01T00:00:00Z");

  ZoneRules rules() {
    List<ZoneOffsetTransitionRule> yearly = yearlyRules();
    List<Instant> changes = changes(START, SAMPLE_START);
    // Drop the changes that the yearly rules repeat, but keep the first of them.
    ZoneRulesBuilder builder = new ZoneRulesBuilder(wall(START));
    int kept = changes.size();
    while (kept > 1 && follows(changes.get(kept - 2), changes.get(kept - 1), yearly)) {
      kept--;
    }
    changes.subList(0, kept).forEach(at -> builder.add(at, wall(at), standard(at)));
    ZoneRules rules = builder.build(yearly);
    verify(rules);
    return rules;
  }

  private List<ZoneOffsetTransitionRule> yearlyRules() {
    List<Instant> sample = changes(SAMPLE_START, SAMPLE_END);
    int perYear = sample.size() / SAMPLE_YEARS;
    return IntStream.range(0, perYear)
        .mapToObj(nth ->
            rule(
                IntStream.range(0, SAMPLE_YEARS)
                    .mapToObj(year -> sample.get(year * perYear + nth))
                    .toList()))
        .toList();
  }

  /// Returns the rule for a change that takes place once a year, at these instants.
  private ZoneOffsetTransitionRule rule(List<Instant> instants) {
    Instant first = instants.getFirst();
    ZoneOffset before = wall(first.minusSeconds(1));
    List<LocalDateTime> times =
        instants.stream().map(at -> LocalDateTime.ofInstant(at, before)).toList();
    LocalDateTime earliest = times.stream().min(Comparator.comparing(MonthDay::from)).orElseThrow();
    boolean fixedDate = times.stream().map(MonthDay::from).distinct().count() == 1;
    return ZoneOffsetTransitionRule.of(
        earliest.getMonth(),
        earliest.getDayOfMonth(),
        fixedDate ? null : earliest.getDayOfWeek(),
        earliest.toLocalTime(),
        false,
        ZoneOffsetTransitionRule.TimeDefinition.WALL,
        standard(first),
        before,
        wall(first));
  }

  /// Returns whether the yearly rules produce both changes, one directly after the other.
  private boolean follows(Instant first, Instant second, List<ZoneOffsetTransitionRule> yearly) {
    int year = first.atOffset(ZoneOffset.UTC).getYear();
    List<ZoneOffsetTransition> produced =
        IntStream.of(year, year + 1)
            .boxed()
            .flatMap(each -> yearly.stream().map(rule -> rule.createTransition(each)))
            .dropWhile(change -> change.getInstant().isBefore(first))
            .limit(2)
            .toList();
    return produced.stream()
            .map(ZoneOffsetTransition::getInstant)
            .toList()
            .equals(List.of(first, second))
        && produced.stream().allMatch(each -> each.getOffsetAfter().equals(wall(each.getInstant())))
        && standard(first).equals(standard(second));
  }

  private void verify(ZoneRules rules) {
    List<Instant> instants = new ArrayList<>(changes(START, VERIFIED_END));
    ZoneOffsetTransition change = rules.nextTransition(START);
    while (change != null && change.getInstant().isBefore(VERIFIED_END)) {
      instants.add(change.getInstant());
      change = rules.nextTransition(change.getInstant());
    }
    for (Instant at : instants) {
      for (Instant each : List.of(at.minusSeconds(1), at)) {
        if (!rules.getOffset(each).equals(wall(each))) {
          throw new IllegalStateException(zone + " was converted incorrectly at " + each);
        }
      }
    }
  }

  private List<Instant> changes(Instant from, Instant until) {
    List<Instant> changes = new ArrayList<>();
    long at = from.toEpochMilli();
    long next = zone.nextTransition(at);
    // Joda-Time returns its argument if there is no later change.
    while (next != at && next < until.toEpochMilli()) {
      // Joda-Time stores 24:00 on December 31 as the millisecond before.
      changes.add(Instant.ofEpochSecond(Math.ceilDiv(next, 1000)));
      at = next;
      next = zone.nextTransition(at);
    }
    return changes;
  }

  private ZoneOffset wall(Instant at) {
    return ZoneOffset.ofTotalSeconds(zone.getOffset(at.toEpochMilli()) / 1000);
  }

  private ZoneOffset standard(Instant at) {
    return ZoneOffset.ofTotalSeconds(zone.getStandardOffset(at.toEpochMilli()) / 1000);
  }
}
