package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.importer.entry.ImportedCall;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.ReceiverCommand;
import io.scheduleddb.cli.importer.entry.Retries;
import io.scheduleddb.cli.importer.entry.SourceFields;
import io.scheduleddb.cli.importer.entry.SourceTimes;
import io.scheduleddb.cli.importer.shell.HttpCommand;
import io.scheduleddb.cli.importer.shell.ShellWords;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonArray;
import jakarta.json.JsonValue;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Converts the configuration of Dkron's `http` and `shell` executors. The method for each executor
/// configures the imported job and returns the kinds of failure that Dkron would retry.
final class DkronExecutors {
  private static final int DEFAULT_HTTP_TIMEOUT_SECONDS = 30;

  private DkronExecutors() {}

  static List<String> http(SourceFields config, ImportedJob job) {
    config.ignore("debug");
    config.ignoreDefault("tlsNoVerifyPeer", "false");
    if (!config.has("method")) {
      job.note("it has no method, so it failed in Dkron; the job uses GET");
    }
    String method =
        config.has("method") ? config.required("method").toUpperCase(Locale.ROOT) : "GET";
    Map<String, String> headers = headers(config, job);
    String body = config.text("body");
    if (!body.isEmpty() && headers.putIfAbsent("Content-Type", "text/plain") == null) {
      job.note("Dkron sent the body without a Content-Type; the job sends text/plain");
    }
    job.call(new ImportedCall(method, CallUrl.parse(config.required("url")), headers, body));
    job.timeout(httpTimeout(config, job));
    job.note(HttpCommand.REDIRECTS);
    if (!config.has("expectCode")) {
      // Any response is a success for Dkron.
      return Retries.NO_RESPONSE;
    }
    job.note(
        "expectCode "
            + config.text("expectCode")
            + " is not imported: any 2xx status is a success");
    return Retries.ERRORS;
  }

  private static Duration httpTimeout(SourceFields config, ImportedJob job) {
    String text = config.text("timeout");
    if (text.isEmpty() || text.matches("[+-]?\\d+")) {
      return Duration.ofSeconds(config.count("timeout", DEFAULT_HTTP_TIMEOUT_SECONDS));
    }
    job.note("timeout " + text + " is not a number of seconds, so Dkron used 30s, as the job does");
    return Duration.ofSeconds(DEFAULT_HTTP_TIMEOUT_SECONDS);
  }

  /// Parses a list of the form `["Name: value"]`, which Dkron stores as a JSON string.
  private static Map<String, String> headers(SourceFields config, ImportedJob job) {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    String text = config.text("headers");
    JsonValue list =
        text.isBlank()
            ? JsonValue.EMPTY_JSON_ARRAY
            : JsonDocuments.read(text, "executor_config.headers");
    if (!(list instanceof JsonArray lines)) {
      throw CliException.badData("executor_config.headers must contain a JSON list");
    }
    for (JsonValue line : lines) {
      String[] parts = JsonFields.text(line).split(":", 2);
      if (parts.length == 2) {
        headers.put(parts[0].strip(), parts[1].strip());
        if (parts[1].contains(":")) {
          job.note(
              "Dkron cut the header " + parts[0] + " at its next colon; the job sends all of it");
        }
      } else if (!parts[0].isEmpty()) {
        throw CliException.badData("each of executor_config.headers must be \"Name: value\"");
      }
    }
    return headers;
  }

  static List<String> shell(SourceFields config, String name, ImportedJob job) {
    Map<String, String> environment =
        environment(List.of(config.text("env").split(",", -1)), "executor_config.env", job);
    environment.put("ENV_JOB_NAME", name);
    String command = config.required("command");
    boolean shell = config.text("shell").matches("1|t|T|true|TRUE|True");
    Duration timeout =
        config.has("timeout") ? SourceTimes.goDuration(config.text("timeout")) : Duration.ZERO;
    job.run(
        new ReceiverCommand(shell ? command : withoutShell(command, job))
            .directory(config.text("cwd"))
            .input(payload(config))
            .environment(environment)
            .timeout(timeout),
        "it runs a shell command");
    // The receiver stops the command. The job waits a little longer, so that it gets the output.
    boolean limited =
        timeout.isPositive() && (job.usesWorker() || timeout.compareTo(Duration.ofMinutes(59)) < 0);
    job.timeout(limited ? timeout.plusSeconds(10) : timeout);
    return Retries.COMMAND_FAILURES;
  }

  /// Converts the command of a Dkron 0.x job, whose settings are fields of the job itself.
  static List<String> legacyCommand(SourceFields source, ImportedJob job) {
    String command = source.required("command");
    String field = "environment_variables";
    job.run(
        new ReceiverCommand(source.flag("shell") ? command : withoutShell(command, job))
            .environment(environment(source.texts(field), field, job)),
        "it runs a shell command");
    return Retries.COMMAND_FAILURES;
  }

  private static Map<String, String> environment(
      List<String> items, String field, ImportedJob job) {
    Map<String, String> environment = new LinkedHashMap<>();
    for (String item : items) {
      String[] parts = item.split("=", 2);
      if (parts.length == 2 && !parts[0].isEmpty()) {
        environment.put(parts[0], parts[1]);
      } else if (!item.isEmpty()) {
        job.note(field + " has an item that is not NAME=value, which is not imported");
      }
    }
    return environment;
  }

  private static String payload(SourceFields config) {
    try {
      byte[] bytes = Base64.getDecoder().decode(config.text("payload").replaceAll("[\\r\\n]", ""));
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (IllegalArgumentException | CharacterCodingException e) {
      throw CliException.badData("executor_config.payload must be UTF-8 text in base64");
    }
  }

  /// Without `shell`, Dkron splits the command into words, expands nothing, and stops at the first
  /// operator. This returns a shell command with the same words.
  private static String withoutShell(String command, ImportedJob job) {
    List<String> words = new ArrayList<>();
    StringBuilder word = null;
    char quote = 0;
    for (int i = 0; i < command.length(); i++) {
      char each = command.charAt(i);
      if (quote == 0 && ";&|<>".indexOf(each) >= 0) {
        job.note(
            "the option \"shell\" is not true, so Dkron ignored the operator \""
                + each
                + "\" and everything after it; the job does the same");
        word = each == '>' && word != null && word.toString().matches("\\d") ? null : word;
        break;
      }
      if (quote == 0 && Character.isWhitespace(each)) {
        addWord(word, words);
        word = null;
        continue;
      }
      word = word == null ? new StringBuilder() : word;
      if (each == '\\' && quote != '\'' && i + 1 < command.length()) {
        word.append(command.charAt(++i));
      } else if (quote == 0 ? each == '\'' || each == '"' : each == quote) {
        quote = quote == 0 ? each : 0;
      } else {
        word.append(each);
      }
    }
    if (quote != 0) {
      throw CliException.badData("its command has an unterminated quote");
    }
    addWord(word, words);
    return String.join(" ", words);
  }

  private static void addWord(@Nullable StringBuilder word, List<String> words) {
    if (word != null) {
      words.add(ShellWords.quote(word.toString()));
    }
  }
}
