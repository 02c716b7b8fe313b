package io.scheduleddb.outbox;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the common mistakes in a cron expression: its number of fields, and values out of range.
 */
final class CronCheck {
  private record Field(String name, int min, int max) {}

  private static final List<Field> FIELDS =
      List.of(
          new Field("second", 0, 59),
          new Field("minute", 0, 59),
          new Field("hour", 0, 23),
          new Field("day of the month", 1, 31),
          new Field("month", 1, 12),
          new Field("day of the week", 0, 7));
  private static final Pattern NUMBER = Pattern.compile("(?<![\\dLl]|[Ll]-)(/?)(\\d{1,9})");

  private CronCheck() {}

  static void check(String expression, String dialect) {
    String[] parts = expression.strip().replaceFirst("^(CRON_)?TZ=\\S+\\s+", "").split("\\s+", -1);
    if (parts[0].startsWith("@") || !List.of("unix", "quartz", "spring").contains(dialect)) {
      return;
    }
    List<Field> fields = dialect.equals("unix") ? FIELDS.subList(1, FIELDS.size()) : FIELDS;
    boolean hasYear = dialect.equals("quartz") && parts.length == fields.size() + 1;
    if (parts.length != fields.size() && !hasYear) {
      throw FieldRules.invalid(
          "cron_expression", expression, fields.size() + " fields for the cron_dialect " + dialect);
    }
    for (int i = 0; i < fields.size(); i++) {
      Field field = fields.get(i);
      Matcher numbers = NUMBER.matcher(parts[i]);
      while (numbers.find()) {
        int number = Integer.parseInt(numbers.group(2));
        boolean isStep = numbers.group().startsWith("/");
        int min = isStep ? 1 : field.min();
        if (number < min || number > field.max()) {
          throw FieldRules.invalid(
              "cron_expression",
              expression,
              "a %s from %d to %d for the %s"
                  .formatted(isStep ? "step" : "value", min, field.max(), field.name()));
        }
      }
    }
  }
}
