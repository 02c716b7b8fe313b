package io.scheduleddb.cli.receiver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.client.signature.SignatureCheck;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandReceiverTest {
  // The test vector of the Standard Webhooks libraries.
  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  private static final String ID = "msg_p5jXN8AQM9LWM0D4loKWxJek";
  private static final String SENT = "1614265330";
  private static final String SIGNATURE = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";
  private static final Instant NOW = Instant.ofEpochSecond(1_614_265_330);

  @Test
  void aCallThatHasFailedCanBeRepeatedButNotForAnotherCommand() throws Exception {
    PrintStream out = new PrintStream(OutputStream.nullOutputStream());
    Terminal terminal =
        new Terminal(Map.of(), InputStream.nullInputStream(), out, out, ZoneOffset.UTC, () -> NOW);
    try (CommandReceiver receiver =
        new CommandReceiver(
            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0),
            Map.of("one", command("false"), "two", command("true")),
            SignatureCheck.of(List.of(SECRET)),
            terminal)) {
      assertEquals(500, call(receiver, "one"));
      assertEquals(401, call(receiver, "two"));
      assertEquals(500, call(receiver, "one"));
    }
  }

  private static ListedCommand command(String run) {
    return new ListedCommand(run, "", Map.of(), Map.of(), null, null);
  }

  private static int call(CommandReceiver receiver, String command) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + receiver.port() + "/" + command))
            .header("webhook-id", ID)
            .header("webhook-timestamp", SENT)
            .header("webhook-signature", SIGNATURE)
            .POST(HttpRequest.BodyPublishers.ofString("{\"test\": 2432232314}"))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }
}
