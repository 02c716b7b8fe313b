package io.scheduleddb.schedule.recurrence;

import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.schedule.recurrence.RecurrenceRule.Frequency;
import io.scheduleddb.schedule.recurrence.RecurrenceRule.Until;
import io.scheduleddb.schedule.recurrence.RecurrenceRule.Weekday;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses a case-insensitive recurrence rule, with or without the `RRULE:` prefix. Rejects anything
/// outside the grammar of RFC 5545, and the combinations of parts that the RFC forbids.
public final class RecurrenceRuleParser {
  /// The maximum `COUNT`. A longer series must use `UNTIL`, because the end of a rule with `COUNT`
  /// is found by enumerating all its occurrences.
  static final int MAX_COUNT = 10_000;

  private static final int MAX_INTERVAL = 1_000_000;

  /// The cost of parsing a rule and preparing it for searches, in steps of [WorkMeter].
  private static final int RULE_COST = 60;

  private static final int CHARACTER_COST = 3;

  private static final Set<String> SINGLE = Set.of("FREQ", "INTERVAL", "COUNT", "UNTIL", "WKST");

  /// RFC 7529 parts that only restate the default behavior, and are ignored.
  private static final Set<String> DEFAULTS = Set.of("RSCALE=GREGORIAN", "SKIP=OMIT");

  private static final Pattern WEEKDAY =
      Pattern.compile("([+-]?[0-9]{1,2})?(MO|TU|WE|TH|FR|SA|SU)");
  private static final Pattern NUMBER = Pattern.compile("[+-]?[0-9]{1,9}");

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuuMMdd").withResolverStyle(ResolverStyle.STRICT);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss").withResolverStyle(ResolverStyle.STRICT);

  private final Map<String, String> parts = new HashMap<>();

  private RecurrenceRuleParser(String text) {
    for (String part : text.split(";")) {
      if (part.isEmpty() || DEFAULTS.contains(part)) {
        continue;
      }
      int equals = part.indexOf('=');
      String name = equals < 0 ? part : part.substring(0, equals);
      if (equals < 0 || !isKnown(name)) {
        throw bad("\"%s\" is not a recurrence rule part; expected a part such as FREQ=DAILY", part);
      }
      if (parts.put(name, part.substring(equals + 1)) != null) {
        throw bad("%s appears twice", name);
      }
    }
  }

  private static boolean isKnown(String name) {
    return SINGLE.contains(name)
        || name.equals("BYDAY")
        || Arrays.stream(RulePart.values()).anyMatch(part -> part.name().equals(name));
  }

  /// Parses a rule, ignoring whitespace.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static RecurrenceRule parse(String text) {
    WorkMeter.current().charge(RULE_COST + CHARACTER_COST * text.length());
    String plain = text.replaceAll("\\s+", "").toUpperCase(Locale.ROOT);
    return new RecurrenceRuleParser(plain.startsWith("RRULE:") ? plain.substring(6) : plain).rule();
  }

  private RecurrenceRule rule() {
    Map<RulePart, List<Integer>> numbers = new EnumMap<>(RulePart.class);
    for (RulePart part : RulePart.values()) {
      String list = parts.get(part.name());
      if (list != null) {
        numbers.put(part, values(list, text -> number(part, text), Integer::compare));
      }
    }
    String until = parts.get("UNTIL");
    String weekStart = parts.get("WKST");
    RecurrenceRule rule =
        new RecurrenceRule(
            frequency(),
            integerPart("INTERVAL", 1, MAX_INTERVAL),
            integerPart("COUNT", 0, MAX_COUNT),
            until == null ? null : until(until),
            weekStart == null ? DayOfWeek.MONDAY : day("WKST", weekStart),
            weekdays(),
            numbers);
    checkCombination(rule);
    return rule;
  }

  private Frequency frequency() {
    String name = parts.get("FREQ");
    if (name == null) {
      throw bad("a recurrence rule needs FREQ");
    }
    return Arrays.stream(Frequency.values())
        .filter(frequency -> frequency.name().equals(name))
        .findFirst()
        .orElseThrow(
            () -> bad("FREQ=%s is not one of %s", name, Arrays.toString(Frequency.values())));
  }

  private int integerPart(String name, int otherwise, int max) {
    String text = parts.get(name);
    if (text == null) {
      return otherwise;
    }
    int value = NUMBER.matcher(text).matches() ? Integer.parseInt(text) : 0;
    if (value < 1 || value > max) {
      throw bad("%s=%s is not a whole number from 1 to %d", name, text, max);
    }
    return value;
  }

  private static int number(RulePart part, String text) {
    boolean allowed = NUMBER.matcher(text).matches() && part.allows(Integer.parseInt(text));
    if (!allowed) {
      throw bad("%s: \"%s\" is not in %s", part, text, part.range());
    }
    return Integer.parseInt(text);
  }

  private List<Weekday> weekdays() {
    String list = parts.get("BYDAY");
    return list == null
        ? List.of()
        : values(
            list,
            RecurrenceRuleParser::weekday,
            Comparator.comparingInt(Weekday::number).thenComparing(Weekday::day));
  }

  private static Weekday weekday(String text) {
    Matcher matcher = WEEKDAY.matcher(text);
    int number =
        matcher.matches() && matcher.group(1) != null ? Integer.parseInt(matcher.group(1)) : 0;
    boolean zero = matcher.matches() && matcher.group(1) != null && number == 0;
    if (!matcher.matches() || zero || Math.abs(number) > 53) {
      throw bad(
          "BYDAY: \"%s\" is not a weekday; expected a value such as MO, 2TU or -1FR (±1 to ±53)",
          text);
    }
    return new Weekday(day("BYDAY", matcher.group(2)), number);
  }

  private static DayOfWeek day(String part, String text) {
    return Arrays.stream(DayOfWeek.values())
        .filter(day -> day.name().substring(0, 2).equals(text))
        .findFirst()
        .orElseThrow(() -> bad("%s: \"%s\" is not one of MO TU WE TH FR SA SU", part, text));
  }

  private static <T> List<T> values(String list, Function<String, T> read, Comparator<T> order) {
    return Arrays.stream(list.split(",", -1)).map(read).sorted(order).distinct().toList();
  }

  /// Parses `UNTIL`. A date without a time means the last second of that day in the rule's time
  /// zone.
  private static Until until(String input) {
    String text = input.replaceAll("[-:]", "");
    try {
      if (text.length() == 8) {
        return new Until(LocalDate.parse(text, DATE).atTime(LocalTime.of(23, 59, 59)), false);
      }
      boolean utc = text.endsWith("Z");
      String plain = utc ? text.substring(0, text.length() - 1) : text;
      return new Until(LocalDateTime.parse(plain, TIME), utc);
    } catch (DateTimeException e) {
      throw bad("UNTIL=%s is not a valid time; expected a value such as 20261231T235959Z", input);
    }
  }

  private static void checkCombination(RecurrenceRule rule) {
    Frequency frequency = rule.frequency();
    rejectIf(rule.count() > 0 && rule.until() != null, "COUNT and UNTIL are mutually exclusive");
    for (RulePart part : rule.numbers().keySet()) {
      rejectIf(!part.isAllowedWith(frequency), part + " is not allowed with FREQ=" + frequency);
    }
    boolean numbered = rule.weekdays().stream().anyMatch(day -> day.number() != 0);
    boolean canNumber = frequency == Frequency.MONTHLY || frequency == Frequency.YEARLY;
    rejectIf(numbered && !canNumber, "BYDAY with a number requires FREQ=MONTHLY or YEARLY");
    rejectIf(
        numbered && rule.has(RulePart.BYWEEKNO),
        "BYDAY with a number is not allowed with BYWEEKNO");
    boolean alone = rule.numbers().size() == 1 && rule.weekdays().isEmpty();
    rejectIf(rule.has(RulePart.BYSETPOS) && alone, "BYSETPOS needs another BY part");
  }

  private static void rejectIf(boolean invalid, String message) {
    if (invalid) {
      throw bad("%s", message);
    }
  }

  private static IllegalArgumentException bad(String format, @Nullable Object... values) {
    return new IllegalArgumentException(format.formatted(values));
  }
}
