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
 * with the next report. A server before 1.4 has none, so they then last for one pass.
 */
final class PassMarks {
  private static final int MAX_MARKS = 3900;

  /** Keeps room for the marks of the calls, which decide results. */
  private static final int MAX_MARKS_FOR_WAKE_UPS = 2000;

  /** A mark consists of a letter, a subject, and any further words. */
  enum MarkType {
    /** A concurrent call, and the highest order that the handler had received before it. */
    CONCURRENT('c'),
    /** A call that a deployment has added, and the order that its result follows. */
    ADDED('r'),
    /** A call that holds nothing back. */
    FREE('f'),
    /** A wait whose thread was interrupted, as the losers of {@code invokeAny} are. */
    CANCELLED('k'),
    /** A call for which the period ran out, and the result that was withheld for it. */
    EXPIRED('x'),
    /** An overtaken call that has arrived after all. */
    BACK('b'),
    /** The same, if new work had started in between. */
    DIVERGED('d'),
    /** The place of a suspension, how late a call was, and the next pass's grace period there. */
    LATE('l'),
    /** The highest order received at a suspension without late calls, and its grace period. */
    SUSPENDED('s'),
    /** The period ran out while several steps were blocked, as in a pool that has shrunk. */
    CROWDED('u'),
    /** A call that may follow a race, and one of the results that may have won it. */
    CONTESTED('e'),
    /** Such a call, the number of a trial that has made an unknown call, and how far it got. */
    TRIED('h'),
    /** Such a call whose trials have begun in a way that no join explains. */
    RACED('z'),
    /**
     * An earlier result that the handler hadn't received when it made such a call, and the call.
     */
    MISSED('m'),
    /** A call after a race that needs several of the results. */
    JOINED('j'),
    /** Such a call, and a late call that was made with the same winner. */
    BESIDE('n'),
    /** A branch has outlasted the period, so the handler's threads say nothing. */
    LONG_THREADS('t');

    private final char letter;

    MarkType(char letter) {
      this.letter = letter;
    }
  }

  final boolean areStored;
  private final NavigableSet<String> all = new TreeSet<>();
  private final Set<String> unsent = new HashSet<>();

  PassMarks(Map<String, ?> lease) {
    areStored = lease.get("marks") != null;
    if (lease.get("marks") instanceof List<?> marks) {
      marks.forEach(mark -> all.add(String.valueOf(mark)));
    }
  }

  void add(MarkType type, String words) {
    String mark = type.letter + " " + words;
    if (all.add(mark) && areStored && all.size() <= MAX_MARKS) {
      unsent.add(mark);
    }
  }

  /** Returns the words after the letter, for each mark that begins with the prefix. */
  Stream<String[]> find(MarkType type, String prefix) {
    String start = type.letter + " " + prefix;
    return all.subSet(start, start + '\u007f').stream().map(mark -> mark.substring(2).split(" "));
  }

  LongStream numbers(MarkType type, String prefix, int index) {
    return find(type, prefix)
        .filter(words -> words.length > index && words[index].matches("\\d{1,18}"))
        .mapToLong(words -> Long.parseLong(words[index]));
  }

  boolean has(MarkType type, String prefix) {
    String start = type.letter + " " + prefix;
    String next = all.ceiling(start);
    return next != null && next.startsWith(start);
  }

  boolean allowWakeUp() {
    return areStored && all.size() < MAX_MARKS_FOR_WAKE_UPS;
  }

  List<String> unsent() {
    return List.copyOf(unsent);
  }

  void acknowledge(List<String> marks) {
    marks.forEach(unsent::remove);
  }
}
