package io.scheduleddb.server.dev;

import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.Setting;
import io.scheduleddb.server.config.SettingSource;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The settings of a test node. Environment variables are ignored, so that a test gets the same
/// node on every machine.
///
/// @param now the initial time of the clock
record DevSettings(Configuration configuration, Instant now) {
  static final String HELP =
      """
      scheduled-db dev [--port PORT] [--now INSTANT] [settings]

      Run a test node. Its clock is frozen until a test advances it. All calls that become due are delivered in order before that request returns.

        curl localhost:8080/test/clock -H 'Content-Type: application/json' -d '{"advance":"PT24H"}'

      The node exits and deletes its data on SIGTERM, or when its standard input is a pipe that closes, as it does when the parent process exits. When the node is ready, it writes one line of
      JSON to standard output: {"url":"http://127.0.0.1:8080","port":8080,...}

        --port PORT    port for the API; 0 for any free port; default 8080
        --now INSTANT  initial time, such as 2027-03-01T08:00:00Z; default: the current time
        --watch-stdin  exit at the end of any standard input; a pipe is detected only on Linux

      It ignores environment variables and accepts these settings as flags:
      """;

  /// The settings that apply to a single, short-lived node.
  private static final Set<Setting> SUPPORTED =
      EnumSet.of(
          Setting.HTTP_HOST,
          Setting.HTTP_ALLOWED_HOSTS,
          Setting.HTTP_ALLOWED_ORIGINS,
          Setting.PUBLIC_URL,
          Setting.LOG_URL_TEMPLATE,
          Setting.MAX_IN_FLIGHT,
          Setting.MAX_IN_FLIGHT_PER_HOST,
          Setting.QUEUE_JOB_LIMIT,
          Setting.SIGNING_SECRET,
          Setting.SIGNING_KEY_FILE,
          Setting.TOKEN_AUDIENCES,
          Setting.EGRESS_PRESET,
          Setting.EGRESS_ALLOW,
          Setting.EGRESS_DENY,
          Setting.EGRESS_PROXY,
          Setting.EGRESS_CA_FILE,
          Setting.EGRESS_CLIENT_CERTS,
          Setting.ON_FAILURE_URL,
          Setting.ON_FAILURE_AFTER,
          Setting.ON_FAILURE_OVERDUE_AFTER,
          Setting.ON_FAILURE_FORMAT,
          Setting.ON_FAILURE_HEADERS,
          Setting.ON_FAILURE_ROUTING_KEY,
          Setting.ON_FAILURE_INCLUDE_OUTPUT,
          Setting.ON_SUCCESS_URL,
          Setting.ON_SUCCESS_FORMAT,
          Setting.ON_SUCCESS_HEADERS,
          Setting.MAX_REQUEST_BODY_SIZE,
          Setting.EXECUTION_HISTORY_RETENTION,
          Setting.MAX_EXECUTION_ATTEMPTS,
          Setting.JOB_EXECUTION_TIMEOUT,
          Setting.TIME_ZONE_DATA,
          Setting.LOG_LEVEL,
          Setting.LOG_FORMAT);

  /// The defaults that differ from those of a regular node.
  private static final Map<Setting, String> DEFAULTS =
      Map.of(Setting.HTTP_HOST, "127.0.0.1", Setting.LOG_LEVEL, "warn");

  /// Parses the arguments after `dev`.
  ///
  /// @param folder the data directory
  /// @param key the file with the key that encrypts secrets
  /// @throws InvalidSettingException if a flag is invalid
  static DevSettings read(List<String> arguments, Path folder, Path key) {
    // These flags come first, so that the user's flags override them. The catch-up rate is set to
    // its maximum, because the test clock doesn't advance while a backlog waits.
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--node-id=dev",
                "--data-dir=" + folder,
                "--secrets-key-file=" + key,
                "--catch-up-rate=100000"));
    DEFAULTS.forEach((setting, value) -> flags.add(setting.flag() + "=" + value));
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    for (int i = 0; i < arguments.size(); i++) {
      String[] words = arguments.get(i).split("=", 2);
      if (words.length == 1 && ++i == arguments.size()) {
        throw new InvalidSettingException(words[0] + " has no value");
      }
      String value = words.length == 1 ? arguments.get(i) : words[1];
      if (words[0].equals("--now")) {
        now = instant(value);
      } else {
        flags.add(flag(words[0]) + "=" + value);
      }
    }
    return new DevSettings(Configuration.of(new SettingSource(flags, Map.of())), now);
  }

  private static String flag(String name) {
    if (name.equals("--port") || name.equals(Setting.HTTP_PORT.flag())) {
      return Setting.HTTP_PORT.flag();
    }
    if (SUPPORTED.stream().noneMatch(each -> each.flag().equals(name))) {
      throw new InvalidSettingException(
          "\"" + name + "\" is not a flag of a test node; scheduled-db dev --help lists them");
    }
    return name;
  }

  private static Instant instant(String text) {
    try {
      Instant now = OffsetDateTime.parse(text).toInstant().truncatedTo(ChronoUnit.MILLIS);
      if (now.isAfter(Instant.EPOCH)) {
        return now;
      }
    } catch (DateTimeException e) {
      // Reported below.
    }
    throw new InvalidSettingException(
        "--now must be a timestamp after 1970, such as 2027-03-01T08:00:00Z, not \"" + text + "\"");
  }

  static String help() {
    StringBuilder help = new StringBuilder(HELP);
    SUPPORTED.forEach(each -> help.append("  %-36s  %s%n".formatted(each.flag(), meaning(each))));
    return help.toString();
  }

  private static String meaning(Setting setting) {
    String standard = DEFAULTS.get(setting);
    return standard == null
        ? setting.meaning()
        : setting.meaning().replaceFirst("default .*", "default " + standard);
  }
}
