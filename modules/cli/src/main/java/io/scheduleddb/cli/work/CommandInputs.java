package io.scheduleddb.cli.work;

import io.scheduleddb.api.JsonText;
import io.scheduleddb.cli.receiver.ListedCommand;
import io.scheduleddb.cli.terminal.ClientVariables;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import jakarta.json.JsonString;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What a command learns about its job: variables, standard input and a file with the results of
/// its predecessors. Nothing from a job becomes part of a command line.
final class CommandInputs implements AutoCloseable {
  private static final String CHECKPOINT = "SCHEDULED_CHECKPOINT";
  private static final String AFTER_FILE = "SCHEDULED_AFTER_FILE";

  /// The worker's credentials, and variables that would describe another job.
  private static final List<String> NOT_INHERITED =
      List.of(
          ClientVariables.KEY,
          ClientVariables.KEY_FILE,
          ClientVariables.PROXY,
          ClientVariables.CLIENT_CERT,
          ClientVariables.CLIENT_KEY,
          "TRACEPARENT",
          CHECKPOINT,
          AFTER_FILE);

  private final ListedCommand command;
  private final Map<String, String> variables = new HashMap<>();
  private final String input;
  private final @Nullable Path afterFile;

  CommandInputs(ListedCommand command, JobContext job) throws IOException {
    this.command = command;
    variables.put("SCHEDULED_EXECUTION_ID", job.executionId());
    variables.put("WEBHOOK_ID", job.executionId());
    variables.put("SCHEDULED_JOB_ID", job.jobId());
    variables.put("SCHEDULED_TIME", JsonText.MILLIS.format(job.scheduledAt()));
    job.movedFrom()
        .ifPresent(time -> variables.put("SCHEDULED_MOVED_FROM", JsonText.MILLIS.format(time)));
    variables.put("SCHEDULED_ATTEMPT", Integer.toString(job.attempt()));
    variables.put("SCHEDULED_LAST_ATTEMPT", Boolean.toString(job.isLastAttempt()));
    variables.put("SCHEDULED_FENCE", Long.toString(job.fence()));
    job.traceparent().ifPresent(value -> variables.put("TRACEPARENT", value));
    job.checkpointJson().ifPresent(json -> variables.put(CHECKPOINT, text(json)));
    input = input(job);
    afterFile = job.predecessors().isEmpty() ? null : Files.createTempFile("after-", ".json");
    if (afterFile != null) {
      variables.put(AFTER_FILE, afterFile.toString());
      Files.writeString(
          afterFile,
          job.predecessors().stream()
              .map(each -> each.json().toString())
              .collect(Collectors.joining(",", "[", "]\n")));
    }
  }

  private String input(JobContext job) {
    String payload = job.payloadJson();
    if (payload.equals("null")) {
      return command.input(variables);
    }
    if (!command.input().isEmpty()) {
      throw JobFailedException.permanent(
          "the job has a payload, but its command has its own \"input\"; remove one of them");
    }
    return payload + "\n";
  }

  /// Returns the content of a JSON string, which is what commands save, and other JSON unchanged.
  private static String text(String json) {
    return JsonDocuments.read(json, "the checkpoint") instanceof JsonString text
        ? text.getString()
        : json;
  }

  ProcessBuilder processBuilder() throws IOException {
    return command.processBuilder(NOT_INHERITED, variables);
  }

  /// Writes the input and closes the stream, whether or not the command reads it.
  void feed(Process process) {
    try (OutputStream out = process.getOutputStream()) {
      out.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // The command has exited or stopped reading.
    }
  }

  @Override
  public void close() throws IOException {
    if (afterFile != null) {
      Files.deleteIfExists(afterFile);
    }
  }
}
