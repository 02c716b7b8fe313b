package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.OAuthClient.Authentication;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.proxy.EgressProxies;
import io.scheduleddb.delivery.egress.EgressRules;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Calls a receiver that requires a token from an authorization server.
class OAuthCallTest {
  private static final String SECRET = "s3+cr:et";

  /// The target, the `Authorization` header and the body of each token request.
  private final List<String> tokenRequests = new CopyOnWriteArrayList<>();

  private final AtomicInteger calls = new AtomicInteger();
  private volatile int tokenStatus = 200;
  private volatile String tokenResponse = "{\"access_token\":\"token-1\",\"expires_in\":3600}";
  private volatile String accepted = "token-1";
  private HttpServer server;
  private HttpCallSender callSender = new HttpCallSender(Calls.options());

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/token",
        exchange -> {
          String form =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          tokenRequests.add(exchange.getRequestURI() + " " + authorization(exchange) + " " + form);
          exchange.getResponseHeaders().set("Location", url("/hook"));
          respond(exchange, tokenStatus, tokenResponse);
        });
    server.createContext(
        "/hook",
        exchange -> {
          calls.incrementAndGet();
          String sent = authorization(exchange);
          respond(exchange, sent.equals("Bearer " + accepted) ? 200 : 401, "got " + sent);
        });
    server.start();
  }

  @AfterEach
  void stop() {
    callSender.close();
    server.stop(0);
  }

  private static String authorization(HttpExchange exchange) {
    return String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    exchange.getRequestBody().readAllBytes();
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    exchange.close();
  }

  private String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  private static OAuthClient client(String tokenUrl, Authentication authentication) {
    return new OAuthClient(tokenUrl, "my id", SECRET, authentication, "a b", "api", "urn:r", "");
  }

  private Target.Http target(String tokenUrl) {
    return Calls.post(url("/hook"), null, Calls.LONG).with(client(tokenUrl, Authentication.BASIC));
  }

  private Attempt.Result call() throws Exception {
    return Calls.call(callSender, target(url("/token")));
  }

  private void use(CallSenderOptions options) {
    callSender.close();
    callSender = new HttpCallSender(options);
  }

  @Test
  void concurrentCallsShareOneTokenThatTheHistoryNeverShows() throws Exception {
    for (CompletableFuture<Attempt.Result> result :
        Stream.generate(() -> Calls.start(callSender, target(url("/token")))).limit(20).toList()) {
      assertEquals(200, result.get().httpStatus());
      assertEquals("got Bearer ***", result.get().excerpt());
    }
    byte[] pair = "my+id:s3%2Bcr%3Aet".getBytes(StandardCharsets.UTF_8);
    assertEquals(
        List.of(
            "/token Basic "
                + Base64.getEncoder().encodeToString(pair)
                + " grant_type=client_credentials&scope=a+b&audience=api&resource=urn%3Ar"),
        tokenRequests);
  }

  @Test
  void sendsTheCredentialsInTheFormOnRequest() throws Exception {
    Target.Http target = target("").with(client(url("/token"), Authentication.POST));
    assertEquals(200, Calls.call(callSender, target).httpStatus());
    assertTrue(tokenRequests.getFirst().startsWith("/token null "));
    assertTrue(tokenRequests.getFirst().endsWith("&client_id=my+id&client_secret=s3%2Bcr%3Aet"));
  }

  @Test
  void apigeesNameForABearerTokenIsAccepted() throws Exception {
    accepted = "apigee";
    tokenResponse = "{\"token_type\":\"BearerToken\",\"access_token\":\"apigee\"}";
    assertEquals(200, call().httpStatus());
  }

  @Test
  void theCallAfterA401HasANewToken() throws Exception {
    assertEquals(200, call().httpStatus());
    accepted = "token/2";
    tokenResponse =
        "{\"token_type\":\"bearer\",\"expires_in\":\"3599\",\r\n \"access_token\":\"token\\/2\"}";
    assertEquals(401, call().httpStatus());
    assertEquals(200, call().httpStatus());
    assertEquals(200, call().httpStatus());
    assertEquals(2, tokenRequests.size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "401 | {'error':'invalid_client','error_description':'not s3%2Bcr%3Aet'} | answered 401: invalid_client: not ***",
        "410 | gone                                        | answered 410",
        "302 | {'access_token':'token-1'}                  | answered 302",
        "200 | access_token=token-1                        | answered 200 without an access_token",
        "200 | {'data':{'access_token':'token-1'}}         | answered 200 without an access_token",
        "200 | {'access_token':'token-1\\r\\nX: y'}        | visible ASCII characters",
        "200 | {'access_token':'token-1','token_type':'DPoP'} | a token_type other than Bearer"
      })
  void withoutAUsableTokenTheReceiverIsNotCalled(int status, String body, String expected)
      throws Exception {
    tokenStatus = status;
    tokenResponse = body.replace('\'', '"');
    Attempt.Result result = call();
    assertEquals(ErrorType.UNKNOWN, result.errorType());
    assertEquals(0, result.httpStatus());
    assertNull(result.excerpt());
    assertTrue(
        result.errorMessage().startsWith("OAuth token endpoint 127.0.0.1:"), result::toString);
    assertTrue(result.errorMessage().endsWith(expected), result::toString);
    assertFalse(result.errorMessage().contains("token-1"));
    assertEquals(0, calls.get());
  }

  @Test
  void theEgressRulesApplyToTheTokenEndpoint() throws Exception {
    CallSenderOptions options =
        Calls.finding(_ -> new InetAddress[] {InetAddress.getLoopbackAddress()});
    use(
        options.over(
            options.network().ruledBy(EgressRules.of(EgressRules.Preset.OPEN, "", "id.test"))));
    Attempt.Result result =
        Calls.call(callSender, target(url("/token").replace("127.0.0.1", "id.test")));
    assertEquals(ErrorType.BLOCKED, result.errorType());
    assertEquals(List.of(), tokenRequests);
  }

  @Test
  void theTokenRequestUsesTheProxy() throws Exception {
    CallSenderOptions options =
        Calls.finding(_ -> new InetAddress[] {InetAddress.getLoopbackAddress()});
    use(options.over(options.network().by(EgressProxies.of(url("")))));
    assertEquals(200, Calls.call(callSender, target("http://id.test/token")).httpStatus());
    assertTrue(tokenRequests.getFirst().startsWith("http://id.test/token Basic "));
  }

  @Test
  void theJobsTimeoutCoversTheTokenRequest() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      OAuthClient client =
          client("http://127.0.0.1:" + silent.getLocalPort(), Authentication.BASIC);
      Attempt.Result result =
          Calls.call(
              callSender, Calls.post(url("/hook"), null, Duration.ofMillis(200)).with(client));
      assertEquals(ErrorType.TIMEOUT, result.errorType());
      assertTrue(result.errorMessage().startsWith("OAuth token endpoint"), result::toString);
    }
  }
}
