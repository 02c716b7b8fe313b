package io.scheduleddb.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.cluster.PeerLink.Topic;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Telemetry.RequestResult;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks requests to other nodes and the handling of their responses.
final class HttpPeerLinkTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(200);
  private static final UUID CLUSTER = UUID.fromString("0b8e7e0e-5f0a-4c7e-9b1e-0123456789ab");
  private static final Peer N2 = new Peer("n2~1f2e3d4c", "n2:7000", "n2:8080");

  private final Map<RequestResult, Integer> reported = new ConcurrentHashMap<>();
  private final HttpPeerLink link =
      new HttpPeerLink(
          TestOptions.withLongTimeouts("s3cret"),
          new Telemetry.Link() {
            @Override
            public void asked(RequestResult result) {
              reported.merge(result, 1, Integer::sum);
            }
          });

  @AfterEach
  void close() {
    link.close();
  }

  private static String ok(String body) {
    return "HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
  }

  private static String problem(int status, String slug) {
    String body = "{\"type\":\"/problems/" + slug + "\",\"detail\":\"so it is\",\"new\":[{}]}";
    return "HTTP/1.1 "
        + status
        + " No\r\nContent-Type: application/problem+json\r\n"
        + "Content-Length: "
        + body.length()
        + "\r\n\r\n"
        + body;
  }

  private Throwable failure(CompletableFuture<byte[]> response) {
    Throwable thrown = response.handle((body, failure) -> failure).join();
    assertInstanceOf(Throwable.class, thrown, "it was answered");
    return thrown;
  }

  private Throwable sending(String address, Duration timeout) {
    return failure(link.send(address, Topic.PROPOSE, new byte[10], timeout));
  }

  private void expect(Throwable thrown, boolean sent) {
    PeerLinkException failure = assertInstanceOf(PeerLinkException.class, thrown);
    assertEquals(sent, failure.sent(), failure.getMessage());
  }

  @Test
  void aRequestWhoseTlsHandshakeIsNotAnsweredWasNotSent() throws Exception {
    LinkOptions.Limits limits = new LinkOptions.Limits(SHORT, LONG, LONG, LONG, 1024, 1024);
    LinkOptions options = new LinkOptions(null, limits, SSLContext.getDefault());
    try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        HttpPeerLink secure = new HttpPeerLink(options, Telemetry.Link.NONE)) {
      String address = "127.0.0.1:" + frozen.getLocalPort();
      expect(failure(secure.send(address, Topic.PROPOSE, new byte[10], LONG)), false);
    }
  }

  @Test
  void readsAStatusAndIgnoresUnknownFields() {
    String members = "\"members\":[\"n1\",\"n2~1f2e3d4c\"],\"time\":\"2026-01-02T03:04:05.006Z\"}";
    String body =
        "{\"peer_id\":\"n2~1f2e3d4c\",\"node_id\":\"n2\",\"raft_address\":\"n2:7000\","
            + "\"http_address\":\"n2:8080\",\"cluster_name\":\"c\",\"cluster_id\":\""
            + CLUSTER
            + "\",\"slot_gap\":\"PT10S\",\"stage\":\"member\",\"endorses\":\"n1\","
            + "\"leader\":\"n1:8080\",\"later\":{\"a\":[1]},";
    try (ScriptedPeer server = ScriptedPeer.responding(ok(body + members))) {
      assertEquals(
          new PeerStatus(
              N2,
              "c",
              CLUSTER,
              Duration.ofSeconds(10),
              PeerStatus.Stage.MEMBER,
              "n1",
              "n1:8080",
              Set.of("n1", "n2~1f2e3d4c"),
              Instant.parse("2026-01-02T03:04:05.006Z"),
              2,
              Set.of()),
          link.self(server.address()));
      String head = server.heads.getFirst();
      assertTrue(head.startsWith("GET /cluster/self HTTP/1.1\n"), head);
      assertFalse(head.contains("Upgrade"), head);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "<html>", "[]", "{}", "{\"peer_id\":7}", "{\"peer_id\":\"n1\",\"a\":", "nul"})
  void rejectsAnInvalidStatus(String body) {
    try (ScriptedPeer server = ScriptedPeer.responding(ok(body))) {
      expect(assertThrows(PeerLinkException.class, () -> link.self(server.address())), true);
    }
  }

  @Test
  void reportsTheResultOfEachRequestOnce() throws IOException {
    try (ScriptedPeer server = ScriptedPeer.responding(ok("{}"))) {
      link.send(server.address(), Topic.READ, new byte[1], LONG).join();
    }
    assertEquals(Map.of(RequestResult.OK, 1), reported);
    try (ScriptedPeer server = ScriptedPeer.responding(problem(409, "conflict"))) {
      sending(server.address(), LONG);
      assertThrows(ProblemException.class, () -> link.download(server.address(), Path.of("none")));
    }
    assertEquals(Map.of(RequestResult.OK, 1, RequestResult.REFUSED, 2), reported);
    try (ScriptedPeer silent = new ScriptedPeer(out -> {})) {
      sending(silent.address(), SHORT);
    }
    sending("127.0.0.1:" + closedPort(), LONG);
    assertEquals(
        Map.of(RequestResult.OK, 1, RequestResult.REFUSED, 2, RequestResult.FAILED, 2), reported);
  }

  private static int closedPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  @Test
  void sendsJoinRemoveAndLeadRequests() {
    try (ScriptedPeer server = ScriptedPeer.responding(ok("{}"))) {
      String address = server.address();
      link.join(address, new JoinRequest(N2, "c", CLUSTER, Duration.ofSeconds(10)), LONG);
      link.remove(address, "n2~1f/é", LONG);
      link.lead(address, null, LONG);
      List<String> lines =
          server.heads.stream().map(h -> h.lines().findFirst().orElse("")).toList();
      assertEquals(
          List.of(
              "POST /join HTTP/1.1",
              "DELETE /cluster/nodes/n2%7E1f%2F%C3%A9 HTTP/1.1",
              "POST /cluster/leader HTTP/1.1"),
          lines);
      server.heads.forEach(head -> assertTrue(head.contains("Bearer s3cret\n"), head));
      assertEquals(1, server.connections.size());
    }
  }

  @Test
  void encodesAJoinRequestAccordingToTheContract() {
    assertEquals(
        "{\"peer_id\":\"n2~1f2e3d4c\",\"raft_address\":\"n2:7000\",\"http_address\":\"n2:8080\","
            + "\"cluster_name\":\"c\",\"cluster_id\":\""
            + CLUSTER
            + "\",\"slot_gap\":\"PT10S\"}",
        PeerJsonCodec.of(new JoinRequest(N2, "c", CLUSTER, Duration.ofSeconds(10))));
    assertEquals("{}", PeerJsonCodec.leader(null));
    assertEquals("{\"node_id\":\"n2\"}", PeerJsonCodec.leader("n2"));
  }

  @Test
  void sendsBytesAndReturnsBytes() throws Exception {
    try (ScriptedPeer server = ScriptedPeer.responding(ok("\u0000\u00ff"))) {
      byte[] response = link.send(server.address(), Topic.PULSE, new byte[] {1}, LONG).get();
      assertArrayEquals(new byte[] {0, (byte) 0xff}, response);
      assertTrue(server.heads.getFirst().startsWith("POST /cluster/link/pulse HTTP/1.1\n"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n1;a=b\r\na\r\n2\r\nbc\r\n0\r\n\r\n",
        "HTTP/1.1 200 OK\r\nConnection: close\r\ncontent-length: 3\r\n\r\nabc",
        "HTTP/1.0 200 OK\r\n\r\nabc"
      })
  void readsEveryFramingOfABody(String response) {
    try (ScriptedPeer server = ScriptedPeer.respondingAndClosing(response)) {
      byte[] body = link.send(server.address(), Topic.READ, new byte[1], LONG).join();
      assertArrayEquals(new byte[] {'a', 'b', 'c'}, body);
    }
  }

  @Test
  void sendsNothingOnAConnectionThatTheOtherNodeHasClosed() {
    try (ScriptedPeer server = ScriptedPeer.respondingAndClosing(ok("a"))) {
      link.send(server.address(), Topic.PROPOSE, new byte[1], LONG).join();
      awaitEnd(server);
      link.send(server.address(), Topic.PROPOSE, new byte[1], LONG).join();
      assertEquals(2, server.heads.size());
    }
  }

  @Test
  void aShortTimeoutIsNotDelayedByAnEarlierLongOne() {
    try (ScriptedPeer silent = new ScriptedPeer(out -> {})) {
      var patient = link.send(silent.address(), Topic.READ, new byte[1], LONG);
      var later = link.send(silent.address(), Topic.READ, new byte[1], SHORT.multipliedBy(2));
      expect(sending(silent.address(), SHORT), true);
      expect(failure(later), true);
      assertFalse(patient.isDone());
    }
  }

  @Test
  void reportsARejectionWithItsKind() {
    try (ScriptedPeer server = ScriptedPeer.responding(problem(503, "unavailable"))) {
      ProblemException refusal =
          assertInstanceOf(ProblemException.class, sending(server.address(), LONG));
      assertEquals(Problem.of(Problem.Kind.UNAVAILABLE, "so it is"), refusal.problem());
    }
    try (ScriptedPeer server = ScriptedPeer.responding(problem(401, "unauthorized"))) {
      ProblemException refusal =
          assertThrows(ProblemException.class, () -> link.lead(server.address(), "n1", LONG));
      assertEquals(Problem.Kind.UNAUTHORIZED, refusal.problem().kind());
    }
  }

  @Test
  void doesNotTreatAForeignResponseAsARejection() {
    for (String response :
        List.of(
            problem(400, "of-a-later-version"),
            "HTTP/1.1 404 No\r\nContent-Type: text/html\r\nContent-Length: 2\r\n\r\n{}",
            "HTTP/1.1 302 There\r\nLocation: http://127.0.0.1:1/\r\nContent-Length: 0\r\n\r\n")) {
      try (ScriptedPeer server = ScriptedPeer.responding(response)) {
        expect(sending(server.address(), LONG), true);
      }
    }
  }

  @Test
  void aRefusedConnectionMeansNothingWasSent() throws IOException {
    int port;
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = taken.getLocalPort();
    }
    expect(sending("127.0.0.1:" + port, LONG), false);
    expect(sending("nobody.invalid:8080", LONG), false);
  }

  @Test
  @Tag("extended")
  void aConnectTimeoutMeansNothingWasSent() throws IOException {
    LinkOptions.Limits usual = LinkOptions.Limits.DEFAULT;
    LinkOptions.Limits shortLimits =
        new LinkOptions.Limits(
            SHORT,
            usual.self(),
            usual.copy(),
            usual.silence(),
            usual.documentBytes(),
            usual.messageBytes());
    // This socket never accepts, so once its backlog is full, further connections hang.
    try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        HttpPeerLink hurried =
            new HttpPeerLink(new LinkOptions(null, shortLimits), Telemetry.Link.NONE)) {
      String address = "127.0.0.1:" + full.getLocalPort();
      expect(sending(address, Duration.ofSeconds(2)), true);
      fill(full);
      expect(failure(hurried.send(address, Topic.READ, new byte[1], LONG)), false);
    }
  }

  /// Opens connections until the backlog is full.
  private static void fill(ServerSocket server) throws IOException {
    for (int i = 0; i < 8; i++) {
      try (Socket socket = new Socket()) {
        socket.connect(server.getLocalSocketAddress(), (int) SHORT.toMillis());
      } catch (SocketTimeoutException e) {
        return;
      }
    }
    throw new AssertionError("the queue has no end");
  }

  @Test
  void timesOut() {
    try (ScriptedPeer silent = new ScriptedPeer(out -> {})) {
      expect(sending(silent.address(), SHORT), true);
    }
    try (ScriptedPeer slow =
        ScriptedPeer.responding("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nslow")) {
      expect(sending(slow.address(), SHORT), true);
      awaitEnd(slow);
    }
  }

  /// Waits until the client has closed the connection of the first request.
  private static void awaitEnd(ScriptedPeer server) {
    Await.SHORT.until("the client closes its connection", () -> server.hasClosedConnection);
  }

  @Test
  void closesTheConnectionOfACancelledRequest() {
    try (ScriptedPeer silent = new ScriptedPeer(out -> {})) {
      var response = link.send(silent.address(), Topic.READ, new byte[1], LONG);
      Await.SHORT.until("the request arrives", () -> !silent.heads.isEmpty());
      response.cancel(true);
      awaitEnd(silent);
    }
  }

  @Test
  void aTruncatedResponseLeavesTheOutcomeUnknown() {
    for (String cut :
        List.of("", "HTTP/1.1 20", "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nab")) {
      try (ScriptedPeer server = ScriptedPeer.respondingAndClosing(cut)) {
        expect(sending(server.address(), LONG), true);
        assertEquals(1, server.heads.size(), "asked again");
      }
    }
  }

  @Test
  void readsNoMoreThanTheLimit() {
    int large = LinkOptions.Limits.DEFAULT.messageBytes() + 1;
    try (ScriptedPeer server = ScriptedPeer.responding(ok("a".repeat(large)))) {
      expect(sending(server.address(), LONG), true);
    }
    try (ScriptedPeer endless =
        ScriptedPeer.responding("HTTP/1.1 200 OK\r\n\r\n" + "a".repeat(large))) {
      expect(sending(endless.address(), LONG), true);
      expect(assertThrows(PeerLinkException.class, () -> link.self(endless.address())), true);
    }
  }

  @Test
  void closeAbortsRequestsInFlight() {
    try (ScriptedPeer silent = new ScriptedPeer(out -> {})) {
      var response = link.send(silent.address(), Topic.READ, new byte[1], LONG);
      link.close();
      expect(failure(response), true);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "n1",
        "n1:",
        ":8080",
        "n1:0",
        "n1:65536",
        "n1:080800",
        "n1:8080/x",
        "u:p@n1:8080",
        "n1@evil:8080",
        "http://n1:8080",
        "n1 :8080",
        "n1:8080?a",
        "n1:8080#a",
        "[::1]",
        "::1:8080",
        "[::1:8080",
        "[n1]:8080",
        "a..b:80",
        "n1:80\r\nX: y",
        "-n1:80",
        "n1:+80",
        "é:80"
      })
  void acceptsOnlyAHostAndAPortAsAnAddress(String address) {
    expect(sending(address, LONG), false);
    expect(assertThrows(PeerLinkException.class, () -> link.self(address)), false);
  }

  @Test
  void acceptsHostNamesAndIpv4AndIpv6Addresses() {
    assertEquals(
        "http://n-1.db.svc:8080/a", PeerAddress.at("http", "n-1.db.svc:8080", "/a").toString());
    assertEquals("http://10.0.0.1:80/a", PeerAddress.at("http", "10.0.0.1:80", "/a").toString());
    assertEquals(
        "http://[fd00::1]:8080/a", PeerAddress.at("http", "[fd00::1]:8080", "/a").toString());
  }

  @Test
  void neverPrintsTheToken() {
    assertFalse(LinkOptions.of("s3cret").toString().contains("s3cret"));
    var refused = assertThrows(IllegalStateException.class, () -> LinkOptions.of("s3cret\n"));
    assertFalse(String.valueOf(refused.getMessage()).contains("s3cret"));
  }
}
