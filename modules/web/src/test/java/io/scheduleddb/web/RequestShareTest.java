package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/// One namespace can use at most half of a node's request slots.
final class RequestShareTest {
  private static final String JOB = "/namespaces/busy/jobs/a";

  @Test
  void aNamespaceThatUsesItsShareLeavesSlotsForOthers() throws Exception {
    try (RunningServer server = RunningServer.withRequests(4)) {
      createNamespace(server, "busy");
      createNamespace(server, "other");
      CountDownLatch release = new CountDownLatch(1);
      Semaphore blocked = server.spy.block("job", release);
      List<CompletableFuture<HttpResponse<String>>> held =
          List.of(
              server.client.sendAsync(server.request(JOB).build(), BodyHandlers.ofString()),
              server.client.sendAsync(server.request(JOB).build(), BodyHandlers.ofString()));
      blocked.acquire(2);
      server.spy.restore("job");
      try {
        HttpResponse<String> rejected = server.get(JOB);
        assertEquals(503, rejected.statusCode());
        assertTrue(rejected.body().contains("the limit is 2"), rejected.body());
        assertEquals(200, server.get("/namespaces/other/jobs").statusCode());
        assertEquals(200, server.get("/jobs").statusCode());
      } finally {
        release.countDown();
      }
      held.forEach(CompletableFuture::join);
      assertEquals(404, server.get(JOB).statusCode());
    }
  }

  private static void createNamespace(RunningServer server, String name) {
    HttpResponse<String> created =
        server.send(
            server
                .request("/namespaces/" + name)
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + RunningServer.TOKEN)
                .PUT(BodyPublishers.ofString("{}")));
    assertEquals(201, created.statusCode(), created.body());
  }

  @Test
  void reportsWithAKeyDoNotCompeteWithThoseThatAnyoneCanSend() throws Exception {
    try (KeyedClient admin = KeyedClient.administrator(4);
        Socket first = RawHttp.connect(admin.server().rest.port());
        Socket second = RawHttp.connect(admin.server().rest.port())) {
      KeyedClient worker = admin.issue("'scopes':['work']");
      for (Socket socket : List.of(first, second)) {
        RawHttp.send(
            socket,
            String.join(
                "\r\n",
                "POST /leases/batch HTTP/1.1",
                "Host: h",
                "Content-Type: application/json",
                "Content-Length: 2",
                "Expect: 100-continue",
                "",
                ""));
        assertTrue(RawHttp.head(socket).startsWith("HTTP/1.1 100"));
      }
      String heartbeat = "/leases/unknown/heartbeat";
      new KeyedClient(admin.server(), worker.key() + "x").expect(503, "POST", heartbeat, "");
      worker.expect(404, "POST", heartbeat, "");
    }
  }
}
