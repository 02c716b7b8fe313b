package io.scheduleddb.cli.work;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.cli.terminal.SourceValue;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The fields of a command that only a worker has.
///
/// @param gracePeriod the time between SIGTERM and SIGKILL
/// @param finalExitCodes the exit codes after which the execution isn't retried
record ExitPolicy(Duration gracePeriod, Set<Integer> finalExitCodes) {
  static final List<String> FIELDS = List.of("grace_period", "final_exit_codes");
  static final ExitPolicy DEFAULT = new ExitPolicy(Duration.ofSeconds(3), Set.of());

  private static final Duration MAX_GRACE_PERIOD = Duration.ofHours(1);
  private static final int MAX_EXIT_CODE = 255;

  ExitPolicy {
    finalExitCodes = Set.copyOf(finalExitCodes);
  }

  static ExitPolicy read(SourceValue command) {
    SourceValue grace = command.member("grace_period");
    SourceValue codes = command.member("final_exit_codes");
    return new ExitPolicy(
        grace.isNull() ? DEFAULT.gracePeriod : readGracePeriod(grace),
        codes.isNull()
            ? Set.of()
            : codes.items().stream().map(ExitPolicy::readExitCode).collect(Collectors.toSet()));
  }

  private static Duration readGracePeriod(SourceValue value) {
    String text = value.text("grace_period");
    Duration period = DurationParser.parse(text);
    if (period == null || period.isNegative() || period.compareTo(MAX_GRACE_PERIOD) > 0) {
      throw value.error(
          "grace_period \"" + text + "\" must be a duration from 0s to 1h, such as 30s");
    }
    return period;
  }

  private static int readExitCode(SourceValue value) {
    String text = value.value().toString();
    if (!text.matches("[1-9]\\d{0,2}") || Integer.parseInt(text) > MAX_EXIT_CODE) {
      throw value.error(
          "final_exit_codes contains " + text + "; expected a list of numbers from 1 to 255");
    }
    return Integer.parseInt(text);
  }
}
