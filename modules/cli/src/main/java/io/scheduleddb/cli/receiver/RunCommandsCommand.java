package io.scheduleddb.cli.receiver;

import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.ListenAddress;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.DocumentFile;
import io.scheduleddb.cli.terminal.OperatingSystem;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TextFile;
import io.scheduleddb.client.signature.SignatureCheck;
import io.scheduleddb.client.signature.SignatureKey;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Model.CommandSpec;

/// `run-commands`, a receiver that runs the commands in a configuration file.
public final class RunCommandsCommand {
  private static final int DEFAULT_PORT = 9100;

  private RunCommandsCommand() {}

  public static CommandSpec command() {
    return CommandBuilder.named(
            "run-commands", "Start a receiver that runs shell commands when jobs call it.")
        .option("--config", "FILE", "YAML or JSON file that maps URL paths to commands; required")
        .option("--secret-file", "FILE", "file with the signing secrets, one per line; required")
        .option(
            "--listen",
            "[HOST]:PORT",
            "address to listen on; omit HOST for all interfaces (default: 127.0.0.1:9100)")
        .examples(
            "scheduled-db import crontab /etc/crontab --receiver http://127.0.0.1:9100"
                + " --commands commands.yaml",
            "scheduled-db run-commands --config commands.yaml --secret-file secret")
        .runs(RunCommandsCommand::run);
  }

  private static int run(Invocation invocation) {
    OperatingSystem.requireLinux("run-commands");
    Terminal terminal = invocation.terminal();
    String config = invocation.required("--config");
    Map<String, ListedCommand> commands =
        ListedCommand.read(DocumentFile.parse(config, terminal), config);
    SignatureCheck signatureCheck = signatureCheck(invocation.required("--secret-file"), terminal);
    String address = invocation.option("--listen", "127.0.0.1:" + DEFAULT_PORT);
    try (var receiver =
        new CommandReceiver(ListenAddress.parse(address), commands, signatureCheck, terminal)) {
      terminal.say(CountText.of(commands.size(), "command") + ", on port " + receiver.port());
      // Block until the process is terminated.
      new CountDownLatch(1).await();
      return 0;
    } catch (IOException e) {
      throw CliException.usage("--listen " + address + ": " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 0;
    }
  }

  private static SignatureCheck signatureCheck(String file, Terminal terminal) {
    List<String> secrets =
        TextFile.read(file, terminal).lines().map(String::strip).filter(s -> !s.isEmpty()).toList();
    try {
      if (!secrets.stream().allMatch(each -> each.startsWith(SignatureKey.SECRET_PREFIX))) {
        throw new IllegalArgumentException("not a secret");
      }
      return SignatureCheck.of(secrets);
    } catch (IllegalArgumentException e) {
      // The message must not reveal the file's contents.
      throw CliException.usage(
          file
              + " must contain one secret per line: "
              + SignatureKey.SECRET_PREFIX
              + " followed by base64");
    }
  }
}
