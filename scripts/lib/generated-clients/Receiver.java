import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/// Receives the calls of jobs. It also responds to requests for a job as a future release might,
/// with an unknown status and an unknown field.
public class Receiver {
  private static final String JOB =
      """
      {"id":"later","type":"lunar","misfire_policy":"wait","timeout":"PT30S","delivery":"exactly_once",
       "retry":{"max_attempts":5,"initial_backoff":"PT1S","multiplier":2,"max_backoff":"PT5M","jitter":"some",
       "new_field":1},"status":"dreaming","created_at":"2030-01-01T00:00:00.000Z",
       "updated_at":"2030-01-01T00:00:00.000Z","revision":1,"paused":false,"new_field":{"a":[1]}}
      """;

  /// Prints its port.
  public static void main(String[] arguments) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          if (exchange.getRequestMethod().equals("GET")) {
            byte[] job = JOB.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, job.length);
            exchange.getResponseBody().write(job);
          } else {
            exchange.sendResponseHeaders(204, -1);
          }
          exchange.close();
        });
    server.start();
    System.out.println(server.getAddress().getPort());
  }
}
