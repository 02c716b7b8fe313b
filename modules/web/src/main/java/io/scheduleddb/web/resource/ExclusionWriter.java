package io.scheduleddb.web.resource;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.web.json.LocalText;
import io.scheduleddb.web.json.Scalars;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Function;

/// Writes exclusions in the format that [ExclusionFields] parses.
public final class ExclusionWriter {
  private ExclusionWriter() {}

  /// Writes the members, without the enclosing braces.
  public static void write(Exclusions all, JsonBuffer out) {
    out.name("time_zone").text(all.zone());
    texts("dates", all.dates(), LocalDate::toString, out);
    texts("yearly", all.yearly(), ExclusionWriter::text, out);
    texts("weekdays", all.weekdays(), ExclusionWriter::text, out);
    objects(
        "hours",
        all.hours(),
        each -> out.name("from").text(each.from() + "").name("to").text(each.to() + ""),
        out);
    objects("periods", all.periods(), each -> write(each, out), out);
    objects("rules", all.rules(), each -> write(each, out), out);
  }

  private static String text(MonthDay day) {
    return day.toString().substring("--".length());
  }

  private static String text(DayOfWeek day) {
    return Scalars.word(day);
  }

  private static void write(Exclusions.Period period, JsonBuffer out) {
    switch (period) {
      case Exclusions.Period.Exact(Instant from, Instant to) ->
          out.name("from").instant(from).name("to").instant(to);
      case Exclusions.Period.Local(LocalDateTime from, LocalDateTime to) ->
          out.name("from").text(LocalText.ofBegin(from)).name("to").text(LocalText.ofEnd(to));
    }
  }

  private static void write(Exclusions.Rule rule, JsonBuffer out) {
    out.name("rrule").text(rule.rrule());
    out.name("start").text(LocalText.ofBegin(rule.start()));
    out.name("duration").text(rule.length().toString());
    out.maybeText("time_zone", rule.zone());
    texts("except", rule.except(), LocalText::ofBegin, out);
  }

  private static <T> void texts(
      String name, Collection<T> all, Function<T, String> text, JsonBuffer out) {
    if (!all.isEmpty()) {
      out.name(name).open('[');
      all.forEach(each -> out.text(text.apply(each)));
      out.close(']');
    }
  }

  private static <T> void objects(
      String name, Collection<T> all, Consumer<T> members, JsonBuffer out) {
    if (!all.isEmpty()) {
      out.name(name).open('[');
      for (T each : all) {
        out.open('{');
        members.accept(each);
        out.close('}');
      }
      out.close(']');
    }
  }
}
