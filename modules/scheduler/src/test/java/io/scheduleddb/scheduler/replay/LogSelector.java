package io.scheduleddb.scheduler.replay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Reduces captured logs to those that add something to the recorded ones: they detect another
/// forced gate, or take another path through the state machine. It only selects commands; their
/// results come from the release.
public final class LogSelector implements Consumer<String[]> {
  /// The logs of classes with this suffix are all kept.
  private static final String SCRIPTED = "Scenarios ";

  /// The fixed cost of a log, in the unit of [ProbedLog#size].
  private static final int OVERHEAD = 1_000;

  /// The highest acceptable cost of one new pair of branches.
  private static final int MAX_COST = 6_000;

  private final List<ProbedLog> candidates = new ArrayList<>();
  private final List<ProbedLog> kept = new ArrayList<>();
  private final Set<Integer> covered = new HashSet<>();

  /// Takes the directory of captured logs, the release's directory of recorded logs, and the output
  /// file, which is written only if a log is selected.
  public static void main(String[] arguments) throws ReflectiveOperationException {
    new InstrumentingLoader(true).<Consumer<String[]>>create(LogSelector.class).accept(arguments);
  }

  @Override
  public void accept(String[] arguments) {
    LogFiles.readAll(Path.of(arguments[1])).forEach(log -> keep(ProbedLog.of(log)));
    int recorded = kept.size();
    LogFiles.readAll(Path.of(arguments[0])).forEach(this::addCandidate);
    candidates.sort(Comparator.comparingInt(ProbedLog::size));
    selectForGates();
    selectForBranches();
    List<RecordedLog> selected =
        kept.stream()
            .skip(recorded)
            .map(ProbedLog::log)
            .sorted(Comparator.comparing(RecordedLog::name))
            .toList();
    long reached =
        Stream.concat(kept.stream(), candidates.stream())
            .flatMap(log -> log.branches().stream())
            .distinct()
            .count();
    System.out.printf(
        "Selected %d logs; %d of %d pairs of branches are covered%n",
        selected.size(), covered.size(), reached);
    try {
      if (!selected.isEmpty()) {
        LogFiles.write(Path.of(arguments[2]), selected);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void addCandidate(RecordedLog captured) {
    try {
      ProbedLog log =
          ProbedLog.of(
              LogTranscriber.transcribe(captured, Replica.inMemory(captured), Replay.BATCH));
      if (captured.name().contains(SCRIPTED)
          && kept.stream().noneMatch(other -> other.log().name().equals(captured.name()))) {
        keep(log);
      } else {
        candidates.add(log);
      }
    } catch (RuntimeException e) {
      System.out.println("Skipped " + captured.name() + ", which can't be applied: " + e);
    }
  }

  private void selectForGates() {
    for (String gate :
        candidates.stream().flatMap(log -> log.gates().stream()).distinct().sorted().toList()) {
      if (kept.stream().noneMatch(log -> log.detects(gate))) {
        candidates.stream().filter(log -> log.detects(gate)).findFirst().ifPresent(this::keep);
      }
    }
  }

  private void selectForBranches() {
    while (!candidates.isEmpty()) {
      ProbedLog best =
          candidates.stream().min(Comparator.comparingDouble(this::cost)).orElseThrow();
      if (cost(best) > MAX_COST) {
        return;
      }
      keep(best);
    }
  }

  private double cost(ProbedLog log) {
    long added = log.branches().stream().filter(pair -> !covered.contains(pair)).count();
    return (double) (log.size() + OVERHEAD) / (double) added;
  }

  private void keep(ProbedLog log) {
    candidates.remove(log);
    kept.add(log);
    covered.addAll(log.branches());
  }
}
