package io.scheduleddb.cli.importer.cron;

import io.scheduleddb.cli.terminal.CliException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// One field of a cron expression.
final class SourceCronField {
  private final String text;
  private final CronUnit unit;
  private final CronSyntax syntax;
  private final BitSet values = new BitSet();
  private final List<Predicate<LocalDate>> specialDays = new ArrayList<>();

  /// The items, each in a form that has the same meaning for the server.
  private final List<String> items = new ArrayList<>();

  private final List<String> notes = new ArrayList<>();
  private boolean unrestricted;

  /// @throws CliException if the field is invalid
  SourceCronField(String text, CronUnit unit, CronSyntax syntax) {
    this.text = text;
    this.unit = unit;
    this.syntax = syntax;
    for (String item : text.split(",", -1)) {
      Predicate<LocalDate> special =
          syntax == CronSyntax.ROBFIG
              ? null
              : SpecialDays.parse(item.toUpperCase(Locale.ROOT), unit);
      if (special != null) {
        specialDays.add(special);
        items.add(item);
        noteExtension(item);
      } else if (syntax == CronSyntax.VIXIE && item.contains("~")) {
        addRandom(item);
      } else {
        addRange(item);
      }
    }
  }

  private void addRandom(String item) {
    String[] stepped = item.split("/", 2);
    String[] ends = stepped[0].split("~", 2);
    int from = ends[0].isEmpty() ? unit.min() : unit.value(ends[0]);
    int to = ends.length < 2 || ends[1].isEmpty() ? unit.max() : unit.value(ends[1]);
    if (ends.length < 2 || from > to) {
      throw unit.invalid(item);
    }
    int step = stepped.length == 1 ? to - from + 1 : step(stepped[1], item);
    if (stepped.length == 2 && step > unit.max()) {
      throw CliException.badData("the step in \"" + item + "\" must be at most " + unit.max());
    }
    add(from, to, step);
    items.add(item);
    notes.add("the random value of " + item + " is now derived from the job's ID");
  }

  private void addRange(String item) {
    String[] stepped = item.split("/", 2);
    boolean hasStep = stepped.length == 2;
    int step = hasStep ? step(stepped[1], item) : 1;
    String range = stepped[0].isEmpty() && hasStep && syntax.isQuartzLike() ? "*" : stepped[0];
    if (range.equals("*") || range.equals("?")) {
      add(unit.min(), unit.max(), step);
      unrestricted |= step == 1;
      items.add(hasStep ? steps(step) : "*");
      if (range.equals("?")) {
        noteExtension(item);
      }
      return;
    }
    String[] ends = range.split("-", 2);
    int from = unit.value(ends[0]);
    int to = ends.length == 2 ? unit.value(ends[1]) : hasStep ? unit.max() : from;
    if (from > to && syntax == CronSyntax.ROBFIG) {
      throw CliException.badData("the range \"" + item + "\" ends before it starts");
    }
    boolean named = !range.matches("[\\d-]+");
    // Quartz ignores a step after names.
    String numbers = add(from, to, named && syntax == CronSyntax.QUARTZ ? 1 : step);
    boolean open = hasStep && ends.length == 1;
    if (from > to || open) {
      noteExtension(item);
    }
    boolean portable =
        syntax.isQuartzLike()
            ? !hasStep || (!named && step <= unit.max())
            : from <= to && !open && step <= unit.max();
    items.add(portable ? item : numbers);
  }

  /// Returns `*` with a step. The server rejects steps that exceed the maximum value.
  private String steps(int step) {
    boolean day = unit.isWeekDay() || unit.equals(CronUnit.MONTH_DAY);
    if (step <= unit.max()) {
      return "*/" + step;
    }
    // In a day field, the leading * affects how the two day fields are combined.
    return day ? "*/" + unit.period() : String.valueOf(unit.min());
  }

  private int step(String step, String item) {
    if (!step.matches("\\d{1,6}") || Integer.parseInt(step) == 0) {
      throw CliException.badData("the step in \"" + item + "\" must be a positive number");
    }
    return Integer.parseInt(step);
  }

  /// Adds a range, which may wrap around, and returns its values as a list.
  private String add(int from, int to, int step) {
    BitSet added = new BitSet();
    for (int i = from; i <= (from <= to ? to : to + unit.period()); i += step) {
      added.set((i - unit.min()) % unit.period() + unit.min());
    }
    values.or(added);
    return list(added);
  }

  private static String list(BitSet set) {
    int first = set.nextSetBit(0);
    int last = set.length() - 1;
    int step = set.nextSetBit(first + 1) - first;
    if (set.cardinality() > 2
        && set.cardinality() == (last - first) / step + 1
        && set.stream().allMatch(value -> (value - first) % step == 0)) {
      return first + "-" + last + (step == 1 ? "" : "/" + step);
    }
    return set.stream().mapToObj(String::valueOf).collect(Collectors.joining(","));
  }

  private void noteExtension(String item) {
    if (syntax == CronSyntax.VIXIE) {
      notes.add(item + " is an extension: Debian's cron doesn't run this entry, but the job runs");
    }
  }

  BitSet values() {
    return values;
  }

  boolean matchesDay(LocalDate day) {
    int value = unit.isWeekDay() ? SpecialDays.weekDay(day) + unit.min() : day.getDayOfMonth();
    return values.get(value) || specialDays.stream().anyMatch(special -> special.test(day));
  }

  /// Returns whether the source scheduler treats the field as a wildcard.
  boolean isWildcard() {
    return syntax == CronSyntax.VIXIE ? text.startsWith("*") || text.startsWith("?") : unrestricted;
  }

  boolean isRandom() {
    return text.contains("~");
  }

  /// Returns the field in a form that the server accepts, as close to the original text as
  /// possible.
  String translated() {
    return String.join(",", items);
  }

  /// Returns the field as numbers, without a `*`.
  String enumerated() {
    return list(values);
  }

  List<String> notes() {
    return notes;
  }
}
