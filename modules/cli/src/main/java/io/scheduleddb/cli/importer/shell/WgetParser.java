package io.scheduleddb.cli.importer.shell;

import io.scheduleddb.cli.importer.entry.ImportedCall;
import io.scheduleddb.cli.importer.entry.Retries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/// Interprets the arguments of `wget`.
final class WgetParser extends ClientParser {
  private static final int DEFAULT_TRIES = 20;

  /// Without `--retry-connrefused`, wget gives up on a refused connection or an error status.
  private final List<String> retried = new ArrayList<>(List.of("timeout"));

  private Duration timeout = Duration.ofSeconds(900);
  private int tries;
  private String method = "";
  private String body = "";
  private String user = "";
  private String password = "";
  private boolean saves = true;

  WgetParser(boolean busyBox) {
    super(
        "wget",
        "q=quiet v=verbose n=no O=output-document o=output-file T=timeout t=tries U=user-agent"
            + " S=server-response");
    tries = busyBox ? 1 : DEFAULT_TRIES;
  }

  @Override
  boolean option(String name, Supplier<String> value) {
    switch (name) {
      case "quiet",
          "verbose",
          "no-verbose",
          "server-response",
          "no-cookies",
          "auth-no-challenge" -> {}
      case "no-check-certificate" -> insecure = true;
      case "no-cache" -> {
        headers.putIfAbsent("Cache-Control", "no-cache");
        headers.putIfAbsent("Pragma", "no-cache");
      }
      case "delete-after" -> saves = false;
      case "spider" -> {
        method = "HEAD";
        saves = false;
      }
      case "timeout", "read-timeout" -> timeout = seconds(value.get());
      case "tries" -> tries = count(value.get().replace("inf", "0"));
      case "retry-connrefused" -> retried.add("connection_error");
      case "method" -> method = value.get().toUpperCase(Locale.ROOT);
      case "body-data" -> body = value.get();
      case "post-data" -> {
        method = "POST";
        body = value.get();
      }
      case "user", "http-user" -> user = value.get();
      case "password", "http-password" -> password = value.get();
      case "user-agent" -> headers.put("User-Agent", value.get().strip());
      case "referer" -> headers.put("Referer", value.get().strip());
      case "output-document" -> {
        saves = false;
        return isNoFile(value.get());
      }
      default -> {
        return switch (name) {
          case "header" -> addHeader(value.get());
          case "output-file" -> isNoFile(value.get());
          // -nv is one option, short for --no-verbose.
          case "no" -> value.get().equals("v");
          default -> false;
        };
      }
    }
    return true;
  }

  @Override
  HttpCommand build() {
    notes.add(HttpCommand.REDIRECTS);
    if (saves) {
      notes.add("wget saved the response to a file, but the job doesn't");
    }
    if (!user.isEmpty()) {
      headers.putIfAbsent("Authorization", ImportedCall.basicAuthorization(user + ":" + password));
    }
    if (method.equals("POST") || !body.isEmpty()) {
      headers.putIfAbsent("Content-Type", "application/x-www-form-urlencoded");
    }
    if (tries == 0) {
      notes.add("wget retried without limit, but the job makes 100 attempts");
    }
    ImportedCall call = new ImportedCall(method.isEmpty() ? "GET" : method, url(""), headers, body);
    Retries retries =
        new Retries(
            tries == 0 ? 100 : tries, Duration.ofSeconds(1), Duration.ofSeconds(10), retried, null);
    return new HttpCommand(call, timeout, retries, true, notes);
  }
}
