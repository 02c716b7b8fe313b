package io.scheduleddb.web.json;

import java.util.Arrays;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the name that a user has probably misspelled.
public final class NearNames {
  /// Shorter names are all similar to each other.
  private static final int MIN_CHARS = 3;

  /// From this length on, a name may have two mistakes.
  private static final int LONG_CHARS = 9;

  /// Shorter words, such as `eu` and `gpu`, often differ by one letter on purpose.
  private static final int MIN_WORD_CHARS = 4;

  private static final Pattern SEPARATOR = Pattern.compile("[^a-z0-9]");

  private NearNames() {}

  /// Returns the candidate that is closest to `name`, or null if none is close. Names that differ
  /// only in digits, such as `shard-1` and `shard-2`, aren't close.
  public static @Nullable String nearest(String name, Collection<String> candidates) {
    String wanted = name.toLowerCase(Locale.ROOT);
    int allowed = wanted.length() < MIN_CHARS ? 0 : wanted.length() < LONG_CHARS ? 1 : 2;
    for (int edits = 0; edits <= allowed; edits++) {
      for (String candidate : candidates) {
        if (isWithin(edits, wanted, 0, candidate.toLowerCase(Locale.ROOT), 0)
            && !withoutDigits(name).equals(withoutDigits(candidate))) {
          return candidate;
        }
      }
    }
    return null;
  }

  /// Returns whether a new name is probably a misspelling of another one. This is stricter than
  /// [#nearest], because nothing else suggests a mistake: the names must differ only in case and
  /// separators, or by one edit in a word.
  public static boolean isMisspelling(String name, String other) {
    String[] words = SEPARATOR.split(name.toLowerCase(Locale.ROOT), -1);
    String[] otherWords = SEPARATOR.split(other.toLowerCase(Locale.ROOT), -1);
    String joined = String.join("", words);
    String otherJoined = String.join("", otherWords);
    if (!isWithin(1, joined, 0, otherJoined, 0)
        || withoutDigits(name).equals(withoutDigits(other))) {
      return false;
    }
    if (joined.equals(otherJoined)) {
      return true;
    }
    int index = Arrays.mismatch(words, otherWords);
    return words.length == otherWords.length
        && isProbablyTypo(words[index], otherWords[index])
        && (words[index] + otherWords[index]).chars().noneMatch(Character::isDigit);
  }

  /// Short words that differ in a letter, such as `mail` and `main`, are often both meant.
  private static boolean isProbablyTypo(String word, String other) {
    int length = Math.max(word.length(), other.length());
    boolean isSwap =
        Arrays.equals(word.chars().sorted().toArray(), other.chars().sorted().toArray());
    return length > MIN_WORD_CHARS
        || (length == MIN_WORD_CHARS
            && (isSwap || word.startsWith(other) || other.startsWith(word)));
  }

  private static String withoutDigits(String name) {
    return name.replaceAll("\\d", "");
  }

  /// Returns whether that many insertions, deletions, replacements or swaps make the rest of `a`
  /// equal to the rest of `b`.
  private static boolean isWithin(int edits, String a, int i, String b, int j) {
    while (i < a.length() && j < b.length() && a.charAt(i) == b.charAt(j)) {
      i++;
      j++;
    }
    if (i == a.length() || j == b.length()) {
      return a.length() - i + b.length() - j <= edits;
    }
    boolean isSwap = a.regionMatches(i, b, j + 1, 1) && a.regionMatches(i + 1, b, j, 1);
    return edits > 0
        && (isWithin(edits - 1, a, i + 1, b, j + 1)
            || isWithin(edits - 1, a, i + 1, b, j)
            || isWithin(edits - 1, a, i, b, j + 1)
            || (isSwap && isWithin(edits - 1, a, i + 2, b, j + 2)));
  }
}
