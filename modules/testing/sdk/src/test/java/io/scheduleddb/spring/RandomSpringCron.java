package io.scheduleddb.spring;

import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.scheduling.support.CronExpression;

/// Generates expressions that Spring accepts, including those at the edges of its syntax.

record RandomSpringCron(SplittableRandom random) {
  String next() {
    while (true) {
      boolean isDaily = random.nextBoolean();
      String cron =
          String.join(
              oneOf(" ", " ", "  "),
              field("0", () -> element(0, 59)),
              field(oneOf("0", "30"), () -> element(0, 59)),
              field(oneOf("*", "0", "1", "2"), () -> element(0, 23)),
              isDaily ? "*" : field(oneOf("*", "?"), this::date),
              isDaily ? "*" : field("*", () -> oneOf(element(1, 12), "feb", "MAR-Oct/2")),
              isDaily ? "?" : field(oneOf("*", "?"), this::weekday));
      if (CronExpression.isValidExpression(cron)) {
        return cron;
      }
    }
  }

  private String field(String usual, Supplier<String> element) {
    return random.nextBoolean()
        ? usual
        : Stream.generate(element).limit(random.nextInt(1, 3)).collect(Collectors.joining(","));
  }

  private String date() {
    return random.nextBoolean()
        ? element(1, 31)
        : oneOf("L", "LW", "L-" + random.nextInt(1, 33), random.nextInt(1, 32) + "W", "?");
  }

  private String weekday() {
    String day = oneOf("SUN", "mon", "WED", "Sat", "0", "5", "7");
    return random.nextBoolean()
        ? element(0, 7)
        : day + oneOf("", "L", "#" + random.nextInt(1, 7), "-FRI", "-SUN", "/2", "-SAT/2");
  }

  private String element(int min, int max) {
    String range = oneOf("*", number(min, max), number(min, max) + "-" + number(min, max));
    return range + oneOf("", "", "/" + number(1, max), "/" + (max + 1), "/" + number(max, 9999));
  }

  private String number(int min, int max) {
    return (random.nextInt(10) == 0 ? oneOf("0", "0000", "+") : "") + random.nextInt(min, max + 1);
  }

  private String oneOf(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
