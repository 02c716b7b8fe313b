package io.scheduleddb.testkit.simulation;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The events of one simulation run. Only the most recent lines are kept, and they are formatted
/// only when they are read.
public final class SimulationTrace {
  private static final int KEPT = 60;

  private final @Nullable Consumer<String> reader;
  private final Deque<Line> last = new ArrayDeque<>();

  private record Line(Instant at, Object[] words) {
    @Override
    public String toString() {
      return at + " " + Arrays.stream(words).map(String::valueOf).collect(Collectors.joining(" "));
    }
  }

  /// Creates a trace. If `reader` isn't null, it receives each line immediately.
  public SimulationTrace(@Nullable Consumer<String> reader) {
    this.reader = reader;
  }

  /// Records an event. The words must be immutable, because they are formatted later.
  public void note(Instant at, Object... words) {
    Line line = new Line(at, words);
    if (reader != null) {
      reader.accept(line.toString());
    }
    if (last.size() == KEPT) {
      last.removeFirst();
    }
    last.addLast(line);
  }

  /// Returns the last lines.
  public List<String> last() {
    List<String> lines = new ArrayList<>();
    last.forEach(line -> lines.add(line.toString()));
    return lines;
  }
}
