package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.JobStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Repeatedly kills a process at random moments while it replaces the store's content.
@Tag("extended")
class KillTest {
  private static final int KILLS = 8;
  private static final int JOBS = 300;

  @TempDir Path directory;

  @Test
  void aKilledProcessLeavesConsistentContent() throws Exception {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    Path file = directory.resolve("scheduled.db");
    makeSources(directory);
    int changes = 0;
    for (int i = 0; i < KILLS; i++) {
      Process process = start();
      try {
        assertEquals('r', process.getInputStream().read(), "it replaces");
        process.waitFor(random.nextInt(300), TimeUnit.MILLISECONDS);
      } finally {
        process.destroyForcibly().waitFor();
      }
      changes += changesIn(file, seed);
      assertEquals("ok\n", RawDatabase.ask(file, "PRAGMA integrity_check"), () -> "seed " + seed);
    }
    assertTrue(changes > 0, "it never wrote between two replacements");
  }

  /// All jobs are pending, or all are paused, and change together.
  private static int changesIn(Path file, long seed) {
    try (SqliteJobStore store = StoreSamples.open(file)) {
      var counts = store.reader().counts();
      long pending = counts.get(JobStatus.PENDING);
      long paused = counts.get(JobStatus.PAUSED);
      assertEquals(JOBS, pending + paused, () -> "seed " + seed);
      assertTrue(pending == 0 || paused == 0, () -> counts + ", seed " + seed);
      assertEquals(pending == 0 ? 2 : 1, store.applied().term(), () -> "seed " + seed);
      long index = store.applied().index();
      assertEquals(at(index), store.reader().job(1).updatedAt(), () -> "seed " + seed);
      assertEquals(at(index), store.reader().job(JOBS).updatedAt(), () -> "seed " + seed);
      return (int) index;
    }
  }

  private Process start() throws IOException {
    return ChildJvm.of(Replacing.class, directory)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private static void makeSources(Path directory) {
    for (String name : List.of("pending", "paused")) {
      boolean pauses = name.equals("paused");
      try (SqliteJobStore store = StoreSamples.open(directory.resolve(name + "-source.db"))) {
        store.write(writer -> {
          for (int i = 1; i <= JOBS; i++) {
            writer.insert(
                once(i).moved(pauses ? JobStatus.PAUSED : JobStatus.PENDING, at(60), at(0)), null);
          }
          writer.applied(new LogPosition(pauses ? 2 : 1, 0));
          return true;
        });
        store.copyTo(directory.resolve(name));
      }
    }
  }

  /// The child process. It alternates between two contents, and between replacements updates the
  /// jobs for about as long as a replacement takes.
  static final class Replacing {
    private Replacing() {}

    public static void main(String[] arguments) throws IOException {
      Path directory = Path.of(arguments[0]);
      try (SqliteJobStore store = StoreSamples.open(directory.resolve("scheduled.db"))) {
        for (int i = 0; ; i++) {
          Path copy = directory.resolve("incoming.db");
          Files.deleteIfExists(copy);
          Files.copy(directory.resolve(i % 2 == 0 ? "pending" : "paused"), copy);
          store.replaceWith(copy);
          // The first updates are slow, because their code isn't warmed up.
          if (i == 1) {
            System.out.print('r');
            System.out.flush();
          }
          for (int change = 1; change <= 50; change++) {
            long index = change;
            store.write(writer -> touchAll(writer, new LogPosition(store.applied().term(), index)));
          }
        }
      }
    }

    private static boolean touchAll(JobStore.Writer writer, LogPosition position) {
      for (long number = 1; number <= JOBS; number++) {
        var job = writer.job(number);
        writer.update(job, job.moved(job.status(), job.nextDue(), at(position.index())));
      }
      writer.applied(position);
      return true;
    }
  }
}
