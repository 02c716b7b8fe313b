package io.scheduleddb.server.command;

import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.Setting;
import io.scheduleddb.server.config.SettingSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The arguments of an operator command.
///
/// @param options the command's own options by name; an option without a value maps to an empty
///   string
/// @param objects the positional arguments
/// @param settings all other flags and their values, which are node settings
public record CommandArguments(
    Map<String, String> options, List<String> objects, List<String> settings) {

  static final String KEY_FILE = "--key-file";

  private static final String KEY_VARIABLE = "SCHEDULED_DB_KEY_FILE";

  /// @param valued the options that take a value, such as `--output FILE` or `--output=FILE`
  /// @param plain the options that take no value
  /// @throws InvalidSettingException if an option lacks its value or is repeated
  public static CommandArguments of(List<String> words, Set<String> valued, Set<String> plain) {
    CommandArguments read =
        new CommandArguments(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      int equals = word.indexOf('=');
      String name = equals < 0 ? word : word.substring(0, equals);
      boolean hasNextWord = equals < 0 && i + 1 < words.size();
      if (!word.startsWith("--")) {
        read.objects.add(word);
      } else if (plain.contains(word)) {
        read.put(name, "");
      } else if (valued.contains(name)) {
        if (equals < 0 && !hasNextWord) {
          throw new InvalidSettingException(name + " has no value");
        }
        read.put(name, equals < 0 ? words.get(++i) : word.substring(equals + 1));
      } else {
        read.settings.add(word);
        if (hasNextWord) {
          read.settings.add(words.get(++i));
        }
      }
    }
    return read;
  }

  private void put(String name, String value) {
    if (options.put(name, value) != null) {
      throw new InvalidSettingException(name + " is given more than once");
    }
  }

  @Nullable String option(String name) {
    return options.get(name);
  }

  boolean has(String name) {
    return options.containsKey(name);
  }

  /// Returns the node's configuration, with the caller's key file as `ADMIN_KEY_FILE`. As in client
  /// commands, `--key-file` or `SCHEDULED_DB_KEY_FILE` names that file.
  public Configuration configuration(Map<String, String> environment) {
    Map<String, String> all = new HashMap<>(environment);
    String key = Setting.ADMIN_KEY_FILE.name();
    if (has(KEY_FILE)) {
      all.put(key, options.get(KEY_FILE));
    } else if (environment.containsKey(KEY_VARIABLE)) {
      all.putIfAbsent(key, environment.get(KEY_VARIABLE));
    }
    return Configuration.of(new SettingSource(settings, all));
  }

  /// Rejects positional arguments.
  public void requireNoObjects() {
    if (!objects.isEmpty()) {
      throw new InvalidSettingException("\"" + objects.getFirst() + "\" is not expected here");
    }
  }
}
