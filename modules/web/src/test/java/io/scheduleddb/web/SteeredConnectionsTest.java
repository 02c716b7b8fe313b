package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.MemberStatus;
import java.io.IOException;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Which connections a follower closes, so that they move to the leader.
final class SteeredConnectionsTest {
  private static final String CLOSE = "Connection: close\r\n";
  private static final Pattern LENGTH = Pattern.compile("Content-Length: (\\d+)");
  private static final String CREATE = post("{\"delay\":\"1h\",\"queue\":\"q\",\"handler\":\"h\"}");

  private final RunningServer server = RunningServer.serving();
  private final Socket socket = RawHttp.connect(server.rest.port());

  SteeredConnectionsTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    socket.close();
    server.close();
  }

  private static String post(String job) {
    return "POST /jobs HTTP/1.1\r\nHost: h\r\nContent-Type: application/json\r\n"
        + "Content-Length: %d\r\n\r\n%s".formatted(job.length(), job);
  }

  /// Reads a whole response, and returns whether it closes the connection.
  private boolean readCloses(int status) throws IOException {
    String head = RawHttp.head(socket);
    assertTrue(head.startsWith("HTTP/1.1 " + status), head);
    Matcher length = LENGTH.matcher(head);
    assertTrue(length.find(), head);
    socket.getInputStream().skipNBytes(Long.parseLong(length.group(1)));
    return head.contains(CLOSE);
  }

  private void assertStaysOpen(int times, String request, int status) throws IOException {
    for (int i = 1; i <= times; i++) {
      RawHttp.send(socket, request);
      assertFalse(readCloses(status), "response " + i + " closed the connection");
    }
  }

  @Test
  void aFollowerClosesAConnectionAfterRespondingToItsEighthWrite() throws IOException {
    server.replicator.follow(MemberStatus.UP);
    assertStaysOpen(7, CREATE, 201);

    RawHttp.send(socket, CREATE);

    assertTrue(readCloses(201));
    assertEquals(-1, socket.getInputStream().read());
    assertEquals(8, server.jobCount());
  }

  @Test
  void aLeaderKeepsItsConnectionsUntilItFollowsAnother() throws IOException {
    assertStaysOpen(10, CREATE, 201);

    server.replicator.follow(MemberStatus.UP);

    assertStaysOpen(7, CREATE, 201);
    RawHttp.send(socket, CREATE);
    assertTrue(readCloses(201));
  }

  @Test
  void aLeaderThatWaitsForAConfirmationKeepsItsConnections() throws IOException {
    server.replicator.confirmed = false;

    assertStaysOpen(10, CREATE, 201);
  }

  @Test
  void aFollowerKeepsItsConnectionsWhileAMemberDoesNotRespond() throws IOException {
    server.replicator.follow(MemberStatus.UNKNOWN);
    assertStaysOpen(8, CREATE, 201);
    server.replicator.follow(MemberStatus.DOWN);
    assertStaysOpen(15, CREATE, 201);

    server.replicator.follow(MemberStatus.BEHIND);
    RawHttp.send(socket, CREATE);

    assertTrue(readCloses(201));
  }

  @Test
  void readsAndRejectedWritesDoNotCount() throws IOException {
    server.replicator.follow(MemberStatus.UP);

    assertStaysOpen(10, "GET /jobs HTTP/1.1\r\nHost: h\r\n\r\n", 200);
    assertStaysOpen(10, post("{\"delay\":\"soon\"}"), 400);
    assertStaysOpen(7, CREATE, 201);
  }

  @Test
  void aFollowerKeepsTheConnectionsOfOtherNodes() throws IOException {
    server.replicator.follow(MemberStatus.UP);
    String pulse =
        "POST /cluster/link/pulse HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer %s\r\n"
                .formatted(RunningServer.TOKEN)
            + "Content-Type: application/octet-stream\r\nContent-Length: 1\r\n\r\na";

    assertStaysOpen(10, pulse, 200);
  }

  @Test
  void aFollowerRespondsToEveryPipelinedRequestBeforeItCloses() throws IOException {
    server.replicator.follow(MemberStatus.UP);

    RawHttp.send(socket, CREATE.repeat(24));

    for (int i = 1; i < 24; i++) {
      assertFalse(readCloses(201), "response " + i + " closed the connection");
    }
    assertTrue(readCloses(201));
  }
}
