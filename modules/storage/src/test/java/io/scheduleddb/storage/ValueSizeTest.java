package io.scheduleddb.storage;

import static io.scheduleddb.storage.ValueKind.DUE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.JobStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The pages that stored values take in a real database.
@Tag("extended")
class ValueSizeTest {
  /// Includes the sizes just beyond each limit of SQLite's pages and of the store's own layout.
  private static final int[] SIZES = {
    0, 256, 257, 420, 513, 800, 901, 1_000, 1_025, 1_400, 1_537, 2_050, 3_000, 4_100, 4_600, 5_615,
    5_616, 8_000, 9_707, 16_384, 65_536
  };

  /// The constant, which includes all rows of the job. Short values are repeated in their rows.
  private static final int JOB_BYTES = 700;

  @TempDir Path directory;
  private SqliteJobStore store;
  private long lastJob;

  @BeforeEach
  void open() {
    store = StoreSamples.open(directory.resolve("a.db"));
  }

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @EnumSource
  void aValueTakesAtMostThirtyPercentMoreThanItsSize(ValueKind kind) {
    long constant = kind.name().startsWith("REPEATED") ? 2 * JOB_BYTES : JOB_BYTES;
    List<String> tooLarge = new ArrayList<>();
    for (int size : SIZES) {
      long bytes = bytesPerJob(kind, size);
      if (bytes > 1.3 * size + constant) {
        tooLarge.add(size + " bytes take " + bytes);
      }
    }
    assertEquals(List.of(), tooLarge);
  }

  @Test
  void secretsAndQueuesTakeTheirSizeAndFreeItAgain() {
    String text = "x".repeat(1_100);
    long empty = store.usage().usedBytes();
    long bytes =
        bytesPerJob(
            200,
            (writer, number) -> {
              String name = "n" + number;
              for (String value : List.of("old" + text, text)) {
                writer
                    .secrets()
                    .put(new Secret(name, List.of(new Secret.Sealed(value, null)), DUE, DUE));
                writer.queues().settings().put(Queue.unlimited(name).paused(true, value));
              }
            });
    assertTrue(bytes < 3_300, bytes + " bytes");
    assertEquals(text, store.reader().secrets().secret("n1").values().getFirst().text());
    assertEquals(text, store.reader().queues().queue("n1").reason());
    store.write(writer -> {
      for (int number = 1; number <= lastJob; number++) {
        writer.secrets().remove("n" + number);
        writer.queues().settings().remove("n" + number);
      }
      return true;
    });
    assertEquals(empty, store.usage().usedBytes());
  }

  @Test
  void aResultAndItsExcerptAreStoredOnce() {
    long bytes = bytesPerJob(ValueKind.RESULT, 1_500);
    assertTrue(bytes < 2_200, bytes + " bytes");
  }

  @Test
  void fourteenFailuresStoreTheirTraceAndErrorOnce() {
    String trace = "t".repeat(8_000);
    String error = "e".repeat(1_000);
    long bytes =
        bytesPerJob(
            30,
            (writer, job) -> {
              writer.insert(StoreSamples.once(job), null);
              for (int number = 1; number <= 14; number++) {
                writer.notes().putNote(job, DUE, ExecutionNote.stackTrace(number), trace);
                writer.record(job, DUE, ValueKind.attempt(number, null, error));
              }
              writer.record(job, DUE, Outcome.FAILED, DUE, null);
            });
    assertTrue(bytes < 12_000, bytes + " bytes");
  }

  /// Otherwise an execution could keep 64 KB for each attempt, and its quota would count 1 KB.
  @Test
  void anExcerptDoesNotRetainTheRestOfItsResult() {
    String result = "r".repeat(65_536);
    long bytes =
        bytesPerJob(
            50,
            (writer, job) -> {
              ValueKind.RESULT.storeJob(writer, job, result);
              writer.attempts(job, DUE);
              writer.notes().putNote(job, DUE, ExecutionNote.result(1), null);
            });
    assertTrue(bytes < 2_500, bytes + " bytes");
    assertEquals("r".repeat(1_024), store.reader().attempts(1, DUE).getFirst().result().excerpt());
  }

  private long bytesPerJob(ValueKind kind, int size) {
    String value = "x".repeat(size);
    return bytesPerJob(
        Math.clamp(120_000 / (size + 1), 3, 150),
        (writer, job) -> kind.storeJob(writer, job, value));
  }

  private long bytesPerJob(int jobs, ObjLongConsumer<JobStore.Writer> create) {
    long before = store.usage().usedBytes();
    store.write(writer -> {
      for (int i = 0; i < jobs; i++) {
        create.accept(writer, ++lastJob);
      }
      return true;
    });
    return (store.usage().usedBytes() - before) / jobs;
  }
}
