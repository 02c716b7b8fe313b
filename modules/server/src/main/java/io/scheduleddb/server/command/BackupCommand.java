package io.scheduleddb.server.command;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.cli.ProgressLine;
import io.scheduleddb.link.BackupClient;
import io.scheduleddb.link.LinkOptions;
import io.scheduleddb.server.archive.Archiver;
import io.scheduleddb.server.archive.FailoverSource;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.data.PartialFile;
import io.scheduleddb.server.data.ToolSpace;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.storage.BackupFormat;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;

/// `scheduled-db backup`: downloads a backup from a running node. The output file has a temporary
/// name until it is complete and verified. Output to a pipe (`-`) is streamed without touching the
/// file system, and the exit code indicates whether the backup is complete.
///
/// All messages go to stderr.
public final class BackupCommand {
  private static final String OUTPUT = "--output";
  private static final String PIPE = "-";

  /// How long the node may take to create the copy. It first verifies the whole copy, which can
  /// take hours with tens of millions of jobs and a fraction of a CPU.
  private static final Duration CREATION_TIMEOUT = Duration.ofHours(6);

  /// How long the download may stall. The timeout is long because the reader of a pipe may pause.
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  /// How long an archiver waits for a node before it tries the next.
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(3);

  private final BackupClient client;
  private final URI node;

  private BackupCommand(BackupClient client, URI node) {
    this.client = client;
    this.node = node;
  }

  public static void run(List<String> arguments) {
    CommandArguments words =
        CommandArguments.of(
            arguments,
            Set.of(
                NodeUrl.SERVER,
                NodeUrl.URL,
                CommandArguments.KEY_FILE,
                NodeTrust.CA_FILE,
                OUTPUT,
                FollowArguments.KEEP,
                FollowArguments.MAX_SIZE),
            Set.of(FollowArguments.FOLLOW));
    words.requireNoObjects();
    Map<String, String> environment = System.getenv();
    Configuration configuration = words.configuration(environment);
    String output = words.option(OUTPUT);
    LinkOptions.Limits usual = LinkOptions.Limits.DEFAULT;
    LinkOptions.Limits limits =
        new LinkOptions.Limits(
            Duration.ofSeconds(10),
            POLL_TIMEOUT,
            CREATION_TIMEOUT,
            IDLE_TIMEOUT,
            usual.documentBytes(),
            usual.messageBytes());
    String token = configuration.operatorToken();
    SSLContext tls = NodeTrust.of(words, configuration, environment);
    try (BackupClient client = new BackupClient(new LinkOptions(token, limits, tls))) {
      if (FollowArguments.follows(words)) {
        List<URI> servers = NodeUrl.all(words, configuration, environment);
        LoggingSetup.setUp(
            new Configuration.Logging(Configuration.Level.INFO, configuration.logging().format()),
            "",
            System.err);
        Archiver.run(
            FollowArguments.options(words, output, configuration),
            new FailoverSource(client, servers));
        return;
      }
      BackupCommand command =
          new BackupCommand(client, NodeUrl.of(words, configuration, environment));
      if (PIPE.equals(output)) {
        command.pipe();
      } else {
        command.store(Path.of(output == null ? "" : output).toAbsolutePath(), configuration);
      }
    } catch (IOException | UncheckedIOException e) {
      throw new CommandFailedException(
          CommandFailedException.OUTPUT, "the backup can't be written: " + e);
    }
  }

  @SuppressWarnings("resource") // Stdout stays open.
  private void pipe() {
    report(download(new FileOutputStream(FileDescriptor.out).getChannel()), "standard output");
  }

  private BackupClient.Received download(WritableByteChannel out) {
    try (ProgressLine progress = new ProgressLine("Waiting for the node to create the backup")) {
      return client.download(node, new ProgressChannel(out, progress));
    } catch (ProblemException e) {
      throw CommandFailedException.refused(node + " refused the backup request", withAdvice(e));
    } catch (PeerLinkException e) {
      throw new CommandFailedException(
          CommandFailedException.UNAVAILABLE,
          "the backup failed: " + String.valueOf(e.getMessage()));
    } catch (UncheckedIOException e) {
      throw new CommandFailedException(
          CommandFailedException.OUTPUT, "the backup " + String.valueOf(e.getMessage()));
    }
  }

  private static Problem withAdvice(ProblemException refusal) {
    Problem problem = refusal.problem();
    String advice =
        ". Without a leader, GET /backup?consistency=local returns the node's own copy, which may lack the latest writes";
    return problem.kind() == Problem.Kind.UNAVAILABLE
        ? problem.reworded(problem.detail() + advice, problem.errors())
        : problem;
  }

  private void store(Path wanted, Configuration configuration) throws IOException {
    boolean named = !Files.isDirectory(wanted);
    Path folder = named ? PartialFile.folder(wanted) : wanted;
    try (PartialFile partial = PartialFile.in(folder)) {
      ToolSpace space =
          ToolSpace.of(
              folder, configuration, "Use --output on another disk, or --output - for a pipe");
      BackupClient.Received received = download(space.guard(partial.channel()));
      partial.finish();
      try (var _ = new ProgressLine("Verifying the backup")) {
        BackupFormat.verifyDownload(partial.file());
      }
      Path file = named ? wanted : wanted.resolve(received.name());
      partial.keepAs(file);
      report(received, file.toString());
    } catch (StorageException e) {
      throw new CommandFailedException(
          CommandFailedException.BAD_DATA,
          "the backup failed verification: " + String.valueOf(e.getMessage()));
    }
  }

  private void report(BackupClient.Received received, String where) {
    System.err.printf(
        "backup up to index %d, term %d: %d bytes, sha256 %s, to %s%n",
        received.position().index(),
        received.position().term(),
        received.bytes(),
        received.sha256(),
        where);
    try {
      var _ = client.entries(node, null, true);
    } catch (ProblemException | PeerLinkException e) {
      // The backup is good. Only the node's gauge of its age, which 1.3 lacks, isn't reset.
    }
  }
}
