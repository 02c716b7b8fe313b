package io.scheduleddb.client.replay;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The short strings in which passes tell later ones how their calls were related. They are sent
 * with the next report.
 */
final class PassMarks {
  private static final int MAX_MARKS = 3900;

  /** Keeps room for the marks of the calls, which decide results. */
  private static final int MAX_MARKS_FOR_WAKE_UPS = 2000;

  private final NavigableSet<String> all = new TreeSet<>();
  private final Set<String> unsent = new HashSet<>();

  /** Includes the marks of other SDKs, which share the limit. */
  private int count;

  PassMarks(Map<String, ?> lease) {
    if (lease.get("marks") instanceof List<?> marks) {
      marks.stream()
          .map(String::valueOf)
          .filter(each -> each.startsWith(Mark.SDK_PREFIX))
          .forEach(all::add);
      count = marks.size();
    }
  }

  void add(Mark type, String words) {
    String mark = type.prefix + words;
    if (all.add(mark) && ++count <= MAX_MARKS) {
      unsent.add(mark);
    }
  }

  /** Returns the words after the name, for each mark that begins with the prefix. */
  Stream<String[]> find(Mark type, String prefix) {
    String start = type.prefix + prefix;
    return all.subSet(start, start + '\u007f').stream()
        .map(mark -> mark.substring(type.prefix.length()).split(" "));
  }

  /** Returns the distinct first words. */
  List<String> subjects(Mark type) {
    return all.isEmpty() ? List.of() : find(type, "").map(words -> words[0]).distinct().toList();
  }

  /** Returns the last words of the marks about a subject. */
  Stream<String> objects(Mark type, String subject) {
    return find(type, subject).map(words -> words[words.length - 1]);
  }

  /** Returns whether there are none but those of {@code waitForAny}, which shows no concurrency. */
  boolean isEmpty() {
    return all.isEmpty()
        || (all.first().startsWith(Mark.OPEN.prefix) && all.last().startsWith(Mark.OPEN.prefix));
  }

  LongStream numbers(Mark type, String prefix, int index) {
    return find(type, prefix).mapToLong(words -> number(words, index)).filter(each -> each >= 0);
  }

  /** Returns -1 if the word is missing or isn't a number. */
  static long number(String[] words, int index) {
    try {
      return index < words.length ? Long.parseLong(words[index]) : -1;
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  boolean has(Mark type, String prefix) {
    String start = type.prefix + prefix;
    String next = all.ceiling(start);
    return next != null && next.startsWith(start);
  }

  boolean allowWakeUp() {
    return count < MAX_MARKS_FOR_WAKE_UPS;
  }

  List<String> unsent() {
    return List.copyOf(unsent);
  }

  void acknowledge(List<String> marks) {
    marks.forEach(unsent::remove);
  }
}
