package io.scheduleddb.system.effects;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Runs an image's test node with its default settings, and the same image's CLI against it.
final class TestNodeProcess implements AutoCloseable {
  /// A Monday, four weeks before daylight saving time begins in Europe.
  static final String START = "2031-03-03T08:00:00Z";

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String program;
  private final Process process;
  private final String url;

  record Exit(int code, String output) {}

  TestNodeProcess(Path image) throws IOException {
    program = image.toAbsolutePath().resolve("bin/scheduled-db").toString();
    process =
        new ProcessBuilder(program, "dev", "--port", "0", "--now", START, "--log-level", "error")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String ready = process.inputReader(UTF_8).readLine();
    if (ready == null) {
      throw new IOException(program + " exited before it was ready");
    }
    url = Jsons.parse(ready).asJsonObject().getString("url");
  }

  String url() {
    return url;
  }

  HttpResponse<String> send(String method, String path, Map<String, String> headers, String body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + path))
            .timeout(TIMEOUT)
            .header("Content-Type", "application/json")
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    headers.forEach(request::setHeader);
    return http.send(request.build(), BodyHandlers.ofString());
  }

  /// Sends a request that must succeed, and returns the response's body.
  String require(String method, String path, String body) throws IOException, InterruptedException {
    HttpResponse<String> response = send(method, path, Map.of(), body);
    if (response.statusCode() / 100 != 2) {
      throw new IOException(method + " " + path + " failed: " + response.body());
    }
    return response.body();
  }

  /// Runs the CLI in `directory`, without the user's configuration.
  Exit run(List<String> arguments, Path directory) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program));
    command.addAll(arguments);
    Path output = directory.resolve("standard-output");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(name -> name.startsWith("SCHEDULED_DB_"));
    environment.put("SCHEDULED_DB_URL", url);
    environment.put("SCHEDULED_DB_CONFIG", directory.resolve("config.yaml").toString());
    environment.put("TZ", "UTC");
    Process cli = builder.start();
    cli.getOutputStream().close();
    if (!cli.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      cli.destroyForcibly();
      throw new IOException(String.join(" ", command) + " didn't exit within " + TIMEOUT);
    }
    return new Exit(cli.exitValue(), Files.readString(output));
  }

  @Override
  public void close() {
    http.shutdownNow();
    process.destroy();
    process.onExit().join();
  }
}
