package io.scheduleddb.cli;

import java.util.List;
import java.util.Locale;

/// Finds the names that a mistyped word is closest to.
final class Spelling {
  private static final int MAX_SUGGESTIONS = 3;

  private Spelling() {}

  /// Returns the names that are fewest typos away, or else those that start with the word. One typo
  /// is allowed, and two in a word of six letters or more.
  static List<String> nearest(String word, List<String> names) {
    String typed = bare(word);
    for (int typos = 0; typos <= (typed.length() < 6 ? 1 : 2); typos++) {
      int allowed = typos;
      List<String> near =
          names.stream()
              .filter(name -> isWithin(typed, bare(name), allowed))
              .limit(MAX_SUGGESTIONS)
              .toList();
      if (!near.isEmpty()) {
        return near;
      }
    }
    return names.stream()
        .filter(name -> typed.length() > 1 && bare(name).startsWith(typed))
        .limit(MAX_SUGGESTIONS)
        .toList();
  }

  private static String bare(String word) {
    return word.replaceFirst("^-+", "").toLowerCase(Locale.ROOT);
  }

  /// A typo is a wrong, extra or missing letter, or two swapped ones.
  private static boolean isWithin(String a, String b, int typos) {
    if (a.isEmpty() || b.isEmpty()) {
      return a.length() + b.length() <= typos;
    }
    if (a.charAt(0) == b.charAt(0)) {
      return isWithin(a.substring(1), b.substring(1), typos);
    }
    boolean isSwap =
        a.length() > 1
            && b.length() > 1
            && a.charAt(0) == b.charAt(1)
            && a.charAt(1) == b.charAt(0);
    return typos > 0
        && (isWithin(a.substring(1), b.substring(1), typos - 1)
            || isWithin(a.substring(1), b, typos - 1)
            || isWithin(a, b.substring(1), typos - 1)
            || (isSwap && isWithin(a.substring(2), b.substring(2), typos - 1)));
  }
}
