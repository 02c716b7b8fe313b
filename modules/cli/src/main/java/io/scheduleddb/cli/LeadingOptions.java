package io.scheduleddb.cli;

import io.scheduleddb.cli.invocation.Invocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Lets the common options precede the command, as in `-n billing jobs list`.
final class LeadingOptions {
  private static final Set<String> NAMES =
      Set.of(
          "-n",
          Invocation.NAMESPACE,
          "-s",
          "--server",
          "--context",
          "--key-file",
          "--ca-file",
          "--proxy",
          "--client-cert",
          "--client-key");

  /// The common options that have no value.
  private static final Set<String> FLAGS = Set.of("-A", Invocation.ALL_NAMESPACES);

  private LeadingOptions() {}

  /// Returns whether a word is a common option, with or without an attached value.
  static boolean contain(String word) {
    return FLAGS.contains(word) || NAMES.contains(word.replaceFirst("=.*", ""));
  }

  /// Returns the command line with its leading options moved after the command.
  static List<String> moveAfterCommand(List<String> words) {
    int command = 0;
    while (command < words.size() && contain(words.get(command))) {
      String word = words.get(command);
      command += word.contains("=") || FLAGS.contains(word) ? 1 : 2;
    }
    if (command == 0 || command >= words.size()) {
      return words;
    }
    List<String> ordered = new ArrayList<>(words.subList(command, words.size()));
    int end = ordered.indexOf("--");
    // Some commands use -n for another option, so switch to the long name.
    List<String> moved = new ArrayList<>(words.subList(0, command));
    moved.replaceAll(word -> word.replaceFirst("^-n(?==|$)", Invocation.NAMESPACE));
    ordered.addAll(end < 0 ? ordered.size() : end, moved);
    return ordered;
  }
}
