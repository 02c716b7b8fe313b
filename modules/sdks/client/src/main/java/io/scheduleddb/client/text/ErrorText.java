package io.scheduleddb.client.text;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes an exception for the history. If space is short, frames go first and the root cause
 * last.
 */
public final class ErrorText {
  /** The server keeps this much of an error message. */
  private static final int MAX_SUMMARY_BYTES = 1000;

  private static final int MAX_SUMMARY_PARTS = 4;
  private static final int MAX_CHAIN_LENGTH = 1000;
  private static final int MAX_SECTIONS = 40;
  private static final int MAX_SUPPRESSED = 3;
  private static final String CAUSED_BY = "; caused by ";

  private ErrorText() {}

  /** One exception of a trace, without the frames that it shares with the enclosing one. */
  private record Section(String heading, List<StackTraceElement> frames, int sharedFrames) {
    static Section of(String prefix, Throwable error, @Nullable Throwable enclosing) {
      List<StackTraceElement> frames = List.of(error.getStackTrace());
      StackTraceElement[] outer =
          enclosing == null ? new StackTraceElement[0] : enclosing.getStackTrace();
      int own = frames.size();
      for (int i = outer.length - 1;
          i >= 0 && own > 1 && outer[i].equals(frames.get(own - 1));
          i--) {
        own--;
      }
      return new Section(prefix + describe(error), frames.subList(0, own), frames.size() - own);
    }

    String text(int maxBytes) {
      StringBuilder text = new StringBuilder(cut(heading, maxBytes / 2));
      int room = maxBytes - bytes(text.toString()) - "\n\t... 99999 more\n".length();
      int omitted = frames.size() + sharedFrames;
      for (StackTraceElement frame : frames) {
        String line = "\n\tat " + frame;
        room -= bytes(line);
        if (room < 0) {
          break;
        }
        text.append(line);
        omitted--;
      }
      return omitted == 0 ? text.toString() : text + "\n\t... " + omitted + " more";
    }
  }

  /**
   * Returns one line with the causes. If the root cause has no message, the line shows where it was
   * thrown.
   */
  public static String summary(Throwable error) {
    List<String> parts = new ArrayList<>();
    for (Throwable each : chain(error)) {
      String text = cut(describe(each), MAX_SUMMARY_BYTES).replaceAll("\\s+", " ").strip();
      // A wrapper often repeats its cause in its own message.
      int last = parts.size() - 1;
      if (last >= 0 && parts.get(last).endsWith(": " + text)) {
        parts.set(last, parts.get(last).substring(0, parts.get(last).length() - text.length() - 2));
      }
      boolean isBare = each.getCause() == null && text.equals(each.getClass().getName());
      parts.add(isBare ? text + origin(each) : text);
    }
    keepEnds(parts, MAX_SUMMARY_PARTS);
    int share = MAX_SUMMARY_BYTES / parts.size() - CAUSED_BY.length();
    return parts.stream().map(part -> cut(part, share)).collect(Collectors.joining(CAUSED_BY));
  }

  private static String origin(Throwable error) {
    return Stream.of(error.getStackTrace())
        .filter(frame -> !frame.getClassName().matches("(java|jdk|sun)\\..*"))
        .findFirst()
        .map(frame -> " at " + frame)
        .orElse("");
  }

  /**
   * Returns the stack trace with its causes and suppressed exceptions, in at most this many bytes.
   */
  public static String trace(Throwable error, int maxBytes) {
    List<Section> sections = new ArrayList<>();
    Throwable enclosing = null;
    for (Throwable each : chain(error)) {
      sections.add(Section.of(enclosing == null ? "" : "Caused by: ", each, enclosing));
      Stream.of(each.getSuppressed())
          .limit(MAX_SUPPRESSED)
          .forEach(other -> sections.add(Section.of("Suppressed: ", other, each)));
      enclosing = each;
    }
    keepEnds(sections, MAX_SECTIONS);
    // Causes are usually short, so going outward leaves their unused space to the outer exceptions.
    Deque<String> texts = new ArrayDeque<>();
    int room = maxBytes;
    for (int left = sections.size(); left > 0; left--) {
      texts.addFirst(sections.get(left - 1).text(room / left));
      room -= bytes(texts.getFirst()) + 1;
    }
    return String.join("\n", texts);
  }

  /** Returns an exception and its causes, outermost first. */
  public static List<Throwable> chain(Throwable error) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable each = error;
        each != null && chain.size() < MAX_CHAIN_LENGTH && !chain.contains(each);
        each = each.getCause()) {
      chain.add(each);
    }
    return chain;
  }

  private static void keepEnds(List<?> items, int max) {
    if (items.size() > max) {
      items.subList(max / 2, items.size() - max / 2).clear();
    }
  }

  private static String describe(Throwable error) {
    try {
      return String.valueOf(error.toString());
    } catch (RuntimeException brokenMessage) {
      return error.getClass().getName();
    }
  }

  public static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  public static String cut(String text, int maxBytes) {
    CharBuffer characters = CharBuffer.wrap(text);
    StandardCharsets.UTF_8
        .newEncoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .encode(characters, ByteBuffer.allocate(maxBytes - bytes("…")), true);
    return characters.hasRemaining() ? text.substring(0, characters.position()) + "…" : text;
  }
}
