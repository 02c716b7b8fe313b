package io.scheduleddb.cli.invocation;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/// Rewrites a server's error so that it names the options that the user typed instead of the API's
/// fields. Fields that came from a file keep their names.
final class OptionNames {
  /// The options that aren't spelled like their field or query parameter.
  private static final Map<String, String> IRREGULAR =
      Map.ofEntries(
          entry("cron_expression", "--cron"),
          entry("delay", "--in"),
          entry("expires_at", "--expires"),
          entry("from", "--since"),
          entry("interval", "--every"),
          entry("key_rate/burst", "--key-burst"),
          entry("label", "--selector"),
          entry("labels", "--label"),
          entry("namespaces", "--for-namespaces"),
          entry("overlap_policy", "--overlap"),
          entry("payload", "--payload-contains"),
          entry("payload_base64", "--body-file"),
          entry("q", "--search"),
          entry("queues", "--queue"),
          entry("rate/burst", "--burst"),
          entry("receiver/failures", "--failures"),
          entry("receiver/response_time", "--response-time"),
          entry("scopes", "--scope"),
          entry("time_zone", "--zone"),
          entry("timestamp", "--at"),
          entry("to", "--until"),
          entry("webhook_headers", "--header"),
          entry("webhook_method", "--method"),
          entry("webhook_url", "--url"));

  /// Matches a quoted value, which stays as it is, a pointer (group 1), or a field name that can't
  /// be an English word in its place (group 2).
  private static final Pattern FIELD =
      Pattern.compile(
          "\"[^\"]*\"|(?<!\\w)'[^']*'"
              + "|(?<!\\S)[/?]([a-z][^\\s;,:]*)"
              + "|(?<!\\S)([a-z]++_[a-z0-9_]++|(?<=combined with )[a-z]++)(?![^\\s;,:])");

  private final ParseResult parsed;

  OptionNames(ParseResult parsed) {
    this.parsed = parsed;
  }

  String rewrite(String message) {
    String key = parsed.matchedOptionValue("--key", null);
    if (key != null) {
      return withKeyOptions(message, key);
    }
    return FIELD
        .matcher(message)
        .replaceAll(match -> {
          String path = match.group(1) != null ? match.group(1) : match.group(2);
          // In `jobs reassign`, --handler is a query parameter, and --to-handler is in the body.
          if (match.group().startsWith("/") && parsed.hasMatchedOption("--to-" + path)) {
            return "--to-" + path;
          }
          return Matcher.quoteReplacement(
              path == null ? match.group() : option(path).orElse(match.group()));
        });
  }

  /// Rewrites only the pointers into a key's override. Other field names are those of the queue.
  private static String withKeyOptions(String message, String key) {
    String override = "/key_overrides/" + key.replace("~", "~0").replace("/", "~1");
    return message
        .replace(override + "/concurrency", "--key-concurrency")
        .replace(override + "/rate/burst", "--key-burst")
        .replace(override + "/rate/", "--key-rate ")
        .replace(override + "/rate", "--key-rate")
        .replace(override, "--key");
  }

  private Optional<String> option(String path) {
    String dotted = path.replace('/', '.');
    if (isSet(dotted)) {
      return Optional.of("--set " + dotted);
    }
    String[] parts = path.split("/", 2);
    // The key of a header or label identifies a repeated option.
    String key = parts.length == 1 || parts[1].matches("\\d+") ? "" : " " + parts[1];
    return typed(path).or(() -> typed(parts[0]).map(name -> name + key));
  }

  private boolean isSet(String field) {
    Object pairs = parsed.matchedOptionValue("--set", null);
    return pairs instanceof List<?> list
        && list.stream()
            .map(pair -> pair.toString().split("=", 2)[0])
            .anyMatch(name -> (field + ".").startsWith(name + "."));
  }

  /// Returns the option that set a field, in the form that the user typed.
  private Optional<String> typed(String field) {
    String regular = "--" + field.replace('_', '-');
    return Stream.of(regular, IRREGULAR.getOrDefault(field, regular))
        .filter(parsed::hasMatchedOption)
        .findFirst()
        .map(name ->
            Stream.of(parsed.matchedOption(name).names())
                .filter(parsed.originalArgs()::contains)
                .findFirst()
                .orElse(name));
  }
}
