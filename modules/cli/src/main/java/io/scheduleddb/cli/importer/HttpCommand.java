package io.scheduleddb.cli.importer;

import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Converts a `curl` or `wget` command to an HTTP call that a job can make itself. A command with
/// an unknown option is not converted, because the option may matter.
final class HttpCommand {
  /// Options that have no effect on a call whose response is discarded.
  private static final Set<String> IGNORED =
      Set.of(
          "--fail",
          "--silent",
          "--show-error",
          "--no-progress-meter",
          "--compressed",
          "--globoff",
          "--quiet",
          "--no-verbose",
          "--no-cache",
          "--fail-with-body");

  private static final Map<Character, String> CURL_SHORT =
      Map.ofEntries(
          Map.entry('f', "--fail"),
          Map.entry('s', "--silent"),
          Map.entry('S', "--show-error"),
          Map.entry('g', "--globoff"),
          Map.entry('L', "--location"),
          Map.entry('I', "--head"),
          Map.entry('m', "--max-time"),
          Map.entry('X', "--request"),
          Map.entry('H', "--header"),
          Map.entry('d', "--data"),
          Map.entry('u', "--user"),
          Map.entry('o', "--output"));

  private static final Pattern CREDENTIALS = Pattern.compile("(\\w+://)([^/?#]*)@(.*)");

  private static final Map<Character, String> WGET_SHORT =
      Map.of(
          'q', "--quiet",
          'O', "--output",
          'T', "--timeout",
          't', "--tries");

  private static final Set<String> VALUED =
      Set.of(
          "--max-time",
          "--connect-timeout",
          "--retry",
          "--request",
          "--header",
          "--data",
          "--data-raw",
          "--data-binary",
          "--json",
          "--user",
          "--output",
          "--url",
          "--timeout",
          "--tries",
          "--post-data",
          "--method",
          "--body-data",
          "--output-document");

  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final List<String> data = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private @Nullable String method;
  private @Nullable String url;
  private @Nullable String timeout;
  private @Nullable Integer attempts;

  private HttpCommand() {}

  /// Parses a command. Returns null if it is not `curl` or `wget`, or does more than a job can.
  static @Nullable HttpCommand of(List<String> words) {
    String program = words.getFirst().replaceFirst(".*/", "");
    if (!program.equals("curl") && !program.equals("wget")) {
      return null;
    }
    HttpCommand command = new HttpCommand();
    boolean read =
        command.read(
            new ArrayDeque<>(words.subList(1, words.size())),
            program.equals("curl") ? CURL_SHORT : WGET_SHORT);
    if (!read || command.url == null) {
      return null;
    }
    command.moveCredentials(command.url);
    return command;
  }

  /// Moves credentials from the URL, where jobs don't allow them, to a header, as for `--user`.
  private void moveCredentials(String address) {
    Matcher parts = CREDENTIALS.matcher(address);
    if (parts.matches()) {
      url = parts.group(1) + parts.group(3);
      String encoded = parts.group(2).replace("+", "%2B").replaceAll("%(?!\\p{XDigit}{2})", "%25");
      String user = URLDecoder.decode(encoded, StandardCharsets.UTF_8);
      headers.putIfAbsent("Authorization", basic(user.contains(":") ? user : user + ":"));
    }
  }

  private static String basic(String user) {
    return "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
  }

  private boolean read(Deque<String> words, Map<Character, String> letters) {
    while (!words.isEmpty()) {
      String word = words.removeFirst();
      boolean understood;
      if (word.startsWith("--")) {
        understood = readLong(word, words);
      } else if (word.startsWith("-") && word.length() > 1) {
        understood = readShort(word.substring(1), words, letters);
      } else {
        understood = url == null;
        url = word.contains("://") ? word : "http://" + word;
      }
      if (!understood) {
        return false;
      }
    }
    return true;
  }

  private boolean readLong(String word, Deque<String> words) {
    int equals = word.indexOf('=');
    String name = equals < 0 ? word : word.substring(0, equals);
    if (!VALUED.contains(name)) {
      return equals < 0 && applyOption(name, "");
    }
    String value = equals < 0 ? words.pollFirst() : word.substring(equals + 1);
    return value != null && applyOption(name, value);
  }

  /// Parses short options, such as `-fsS`, `-m10`, `-m 10` and `-qO-`.
  private boolean readShort(String word, Deque<String> words, Map<Character, String> letters) {
    for (int i = 0; i < word.length(); i++) {
      String name = letters.get(word.charAt(i));
      if (name == null) {
        return false;
      }
      if (VALUED.contains(name)) {
        String value = i + 1 < word.length() ? word.substring(i + 1) : words.pollFirst();
        return value != null && applyOption(name, value);
      }
      if (!applyOption(name, "")) {
        return false;
      }
    }
    return true;
  }

  private boolean applyOption(String name, String value) {
    switch (name) {
      case "--location" -> notes.add("redirects are not followed; use the final URL");
      case "--head", "--spider" -> method = "HEAD";
      case "--max-time", "--timeout" -> timeout = value + "s";
      case "--connect-timeout" -> {}
      case "--retry" -> attempts = number(value, 1);
      case "--tries" -> attempts = number(value, 0);
      case "--request", "--method" -> method = value.toUpperCase(Locale.ROOT);
      case "--header" -> {
        int colon = value.indexOf(':');
        headers.put(
            colon < 0 ? value : value.substring(0, colon).strip(),
            colon < 0 ? "" : value.substring(colon + 1).strip());
        return colon > 0;
      }
      case "--data", "--data-raw", "--data-binary", "--post-data", "--body-data", "--json" -> {
        if (name.equals("--json")) {
          headers.putIfAbsent("Content-Type", "application/json");
        }
        data.add(value);
        return !value.startsWith("@") || name.equals("--data-raw");
      }
      case "--user" -> headers.put("Authorization", basic(value));
      case "--url" -> url = value;
      case "--output", "--output-document" -> {
        return value.equals("/dev/null") || value.equals("-");
      }
      default -> {
        return IGNORED.contains(name);
      }
    }
    return attempts == null || attempts > 0;
  }

  private static int number(String value, int more) {
    return value.matches("\\d{1,2}") ? Integer.parseInt(value) + more : 0;
  }

  /// Returns notes on how the job behaves differently from the command.
  List<String> notes() {
    return notes;
  }

  /// Returns a name for the job, based on the last segment of the URL.
  String name() {
    String address = String.valueOf(url).replaceFirst("^\\w+://", "").replaceFirst("[?#].*", "");
    String last = address.replaceFirst("/+$", "").replaceFirst(".*/", "");
    return last.replaceFirst("[.](php|html?|aspx?|jsp|cgi|pl|py)$", "");
  }

  /// Returns the fields of a job that makes this call.
  JsonObject fields() {
    JsonObjectBuilder job = JsonDocuments.JSON.createObjectBuilder();
    job.add("webhook_url", String.valueOf(url));
    boolean sends = !data.isEmpty();
    job.add("webhook_method", method != null ? method : sends ? "POST" : "GET");
    if (sends) {
      headers.putIfAbsent("Content-Type", "application/x-www-form-urlencoded");
      job.add("webhook_body", "raw").add("payload", String.join("&", data));
    }
    if (!headers.isEmpty()) {
      JsonObjectBuilder all = JsonDocuments.JSON.createObjectBuilder();
      headers.forEach(all::add);
      job.add("webhook_headers", all);
    }
    if (timeout != null) {
      job.add("timeout", timeout);
    }
    if (attempts != null) {
      job.add("retry", JsonDocuments.JSON.createObjectBuilder().add("max_attempts", attempts));
    }
    return job.build();
  }
}
