package io.scheduleddb.consensus;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Records deleted jobs, and can be copied to and restored from a file.
public class FileStateMachine extends CountingStateMachine {
  /// The schema version that its digests report.
  public volatile int schema = 1;

  @Override
  public FrozenState freeze() {
    synchronized (commands) {
      return new FrozenDigest(applied(), schema, deleted().toString());
    }
  }

  private record FrozenDigest(LogPosition position, int schema, String hash)
      implements FrozenState {
    @Override
    public void close() {}
  }

  /// Writes a snapshot that [#replaceWith] can install.
  LogPosition copyTo(Path file) {
    synchronized (commands) {
      List<String> lines = new ArrayList<>();
      lines.add(applied().term() + " " + applied().index());
      lines.addAll(deleted());
      LogPosition position = applied();
      try {
        Files.write(file, lines);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return position;
    }
  }

  @Override
  public void replaceWith(Path file) {
    try {
      List<String> lines = Files.readAllLines(file);
      Files.delete(file);
      String[] position = lines.getFirst().split(" ", -1);
      synchronized (commands) {
        commands.clear();
        lines.stream().skip(1).forEach(id -> commands.add(new JobCommand.DeleteJob(new JobId(id))));
        forgetBack(new LogPosition(Long.parseLong(position[0]), Long.parseLong(position[1])));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<String> deleted() {
    synchronized (commands) {
      return commands.stream()
          .filter(JobCommand.DeleteJob.class::isInstance)
          .map(each -> ((JobCommand.DeleteJob) each).id().value())
          .toList();
    }
  }
}
