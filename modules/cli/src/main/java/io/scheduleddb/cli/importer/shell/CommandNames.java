package io.scheduleddb.cli.importer.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the words that best describe a shell command, for use in its job's ID.
public final class CommandNames {
  /// The name of a command in which no program was found.
  public static final String UNNAMED = "job";

  /// Programs that run the program or script that follows them.
  private static final Pattern LAUNCHER =
      Pattern.compile(
          "(ba|da|z|k|a)?sh|(python|php|ruby|perl|node|nodejs|pypy)[\\d.]*(-cli)?|java|deno|bun|tsx"
              + "|Rscript|env|nice|ionice|nohup|time|timeout|flock|exec|sudo|su|chronic|cronic"
              + "|run-one|setsid|bundle|npm|npx|yarn|pnpm|uv|poetry|pipenv|run|docker|compose"
              + "|docker-compose");

  /// Commands that only prepare or guard the command that follows them.
  private static final Pattern PREPARATION =
      Pattern.compile(
          "cd|test|\\[\\[?|sleep|source|\\.|export|set|umask|ulimit|command|mkdir|!|if|fi|done");

  /// Shell keywords that a command follows.
  private static final Pattern KEYWORD = Pattern.compile("then|else|do");

  /// Commands that usually log something about the actual work.
  private static final Set<String> LOGGING = Set.of("echo", "date", "printf", "logger");

  private static final Pattern URL =
      Pattern.compile("\\b(?:curl|wget)\\s.*?://[^/\\s]+/([\\w./-]*\\w)");

  /// A URL whose scheme and host come from a variable, as in `"${BASE}/jobs/run"`. The variable
  /// must not be the value of an option that takes a file.
  private static final Pattern VARIABLE_URL =
      Pattern.compile(
          "(?<!\\s-[a-zA-Z]{0,8}[oOKTbcDEP]|--output|--config|--cacert|--cert|--key|-file|\\s)"
              + "\\s+\"?\\$\\{?\\w+\\}?\"?(?::[^/\\s]+)?/([\\w./-]*\\w)");

  /// A variable that holds a whole URL, judging by its name, as in `$REPORT_URL`.
  private static final Pattern URL_VARIABLE = Pattern.compile("\\$\\{?(\\w+)_URL\\b");

  /// Options of launchers whose value is not the program.
  private static final Pattern OPTION_WITH_VALUE =
      Pattern.compile("-u|--user|-cp|--env-file|--project-directory|--profile");

  private CommandNames() {}

  /// Returns whether a word is a program that usually runs another, such as `python3` or `nice`.
  public static boolean isLauncher(String word) {
    return LAUNCHER.matcher(fileName(word)).matches();
  }

  /// Returns the name of the program or script, followed by those of its arguments.
  public static List<String> of(String command) {
    String plain =
        command
            .replaceAll("\\$\\(\\(.*?(\\)\\)|$)", "")
            .replaceAll("`[^`]*`|\\$\\([^()]*\\)", "")
            .replaceAll("[12&]?>[>&]?\\s*[^\\s;&|]+|\\s#.*", " ");
    String launcher = UNNAMED;
    List<String> logging = List.of();
    for (String part : plain.split("[;|&()]+", -1)) {
      List<String> names = new ArrayList<>();
      String previous = "";
      for (String word : part.strip().split("[\\s'\"]+", -1)) {
        if (names.isEmpty() && KEYWORD.matcher(word).matches()) {
          continue;
        }
        if (names.isEmpty() && PREPARATION.matcher(word).matches()) {
          break;
        }
        if (names.isEmpty() && isLauncher(word)) {
          launcher = fileName(word);
        } else if (isName(word, names.isEmpty())
            && !OPTION_WITH_VALUE.matcher(previous).matches()) {
          names.add(withoutExtension(fileName(word)).replaceFirst("^-+", ""));
        }
        previous = word;
      }
      if (!names.isEmpty() && names.getFirst().matches("curl|wget")) {
        return urlName(part).map(List::of).orElse(names);
      }
      if (!names.isEmpty() && !LOGGING.contains(names.getFirst())) {
        return names;
      }
      logging = logging.isEmpty() ? names : logging;
    }
    return logging.isEmpty() ? List.of(launcher) : logging;
  }

  /// Returns a name for the URL that a `curl` or `wget` command calls.
  private static Optional<String> urlName(String command) {
    for (Pattern pattern : List.of(URL, VARIABLE_URL)) {
      Matcher url = pattern.matcher(command);
      if (url.find()) {
        return Optional.of(withoutExtension(fileName(url.group(1))));
      }
    }
    Matcher variable = URL_VARIABLE.matcher(command);
    return variable.find()
        ? Optional.of(variable.group(1).toLowerCase(Locale.ROOT))
        : Optional.empty();
  }

  /// Returns whether a word can be part of an ID. Numbers, settings, lock files and words that may
  /// hold credentials can't.
  private static boolean isName(String word, boolean program) {
    String name = fileName(word);
    boolean option = word.startsWith("-");
    return name.matches("-{0,2}[A-Za-z_0-9][\\w.:-]{0,60}")
        && !word.contains("=")
        && !(program && name.matches("[\\d.]+[smhd]?"))
        && !name.matches(".*\\.(lock|lck|pid|ya?ml)")
        && !word.contains("/lock/")
        && !(option && (program || !word.startsWith("--")))
        && (program || name.matches("[a-z_:.-]+\\d?|\\d{1,3}[a-z]*"));
  }

  private static String withoutExtension(String file) {
    return file.replaceFirst("[.](sh|bash|py|pl|rb|php|[cm]?js|ts|jar|R)$", "");
  }

  private static String fileName(String word) {
    return word.substring(word.lastIndexOf('/') + 1);
  }
}
