package io.scheduleddb.system.effects;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One line of a program. `src/test/effects/README.md` describes the syntax.
sealed interface Step {
  /// Sends a request.
  ///
  /// @param isEdit whether `body` is merged into the previous response
  /// @param fields the only fields of the response to observe, or empty for all
  record Request(
      String method,
      String path,
      Map<String, String> headers,
      boolean isEdit,
      String body,
      List<String> fields)
      implements Step {}

  /// Advances the test clock.
  record Advance(String duration, boolean isOutage) implements Step {}

  /// Sets the receiver's responses by attempt. The last one repeats.
  record Respond(String path, List<String> responses) implements Step {}

  /// Writes a file for later commands.
  record Write(String name, String text) implements Step {}

  /// Runs the CLI.
  record Command(List<String> arguments) implements Step {}

  Pattern REQUEST =
      Pattern.compile(
          "(GET|PUT|POST|PATCH|DELETE) (/\\S*)((?: [A-Z][\\w-]*:\\S+)*)( edit)?"
              + "(?: ([\\[{].*[]}]))?(?: only (\\w+(?: \\w+)*))?");

  Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

  /// Parses a line whose placeholders have been replaced.
  static Step parse(String line) {
    Matcher request = REQUEST.matcher(line);
    if (request.matches()) {
      return request(request);
    }
    List<String> words = words(line);
    String verb = words.removeFirst();
    if (words.size() == 1 && (verb.equals("advance") || verb.equals("outage"))) {
      return new Advance(words.getFirst(), verb.equals("outage"));
    } else if (words.size() > 1 && verb.equals("respond")) {
      return new Respond(words.removeFirst(), words);
    } else if (words.size() > 1 && verb.equals("write")) {
      return new Write(words.getFirst(), line.split(" ", 3)[2]);
    } else if (verb.equals("scheduled-db")) {
      return new Command(words);
    }
    throw new IllegalArgumentException(
        "invalid step: "
            + line
            + "; expected a request, advance, outage, respond, write or scheduled-db");
  }

  private static Request request(Matcher request) {
    Map<String, String> headers = new LinkedHashMap<>();
    for (String header : words(request.group(3))) {
      String[] parts = header.split(":", 2);
      headers.put(parts[0], parts[1]);
    }
    return new Request(
        request.group(1),
        request.group(2),
        headers,
        request.group(4) != null,
        request.group(5) == null ? "" : request.group(5),
        request.group(6) == null ? List.of() : words(request.group(6)));
  }

  private static List<String> words(String text) {
    List<String> words = new ArrayList<>();
    for (Matcher word = WORD.matcher(text); word.find(); ) {
      words.add(word.group(1) == null ? word.group(2) : word.group(1));
    }
    return words;
  }
}
