import com.sun.net.httpserver.*;
import io.scheduleddb.client.*;

// Reminds users of an appointment one hour before it starts.
//   PUT /appointments/7 with {"what": "Dentist", "at": "2030-01-01T15:00:00Z"} schedules or moves a
// reminder.
//   DELETE /appointments/7 cancels it.

final ScheduledDbClient scheduler = ScheduledDbClient.of("http://localhost:8080");
final WebhookVerifier verifier = WebhookVerifier.of(System.getenv("WEBHOOK_SECRET"));

void main() throws IOException {
  HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 9000), 0);
  server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
  server.createContext("/appointments/", request -> respond(request, this::schedule));
  server.createContext("/reminders", request -> respond(request, this::remind));
  server.start();
}

void schedule(HttpExchange request) throws IOException {
  String job = request.getRequestURI().getPath().substring(1).replace('/', '-');
  if (request.getRequestMethod().equals("DELETE")) {
    scheduler.jobs().delete(job);
    return;
  }
  JsonObject appointment = JsonObject.parse(new String(request.getRequestBody().readAllBytes()));
  Instant at = appointment.instant("at").orElseThrow();
  NewJob reminder =
      NewJob.at(at.minus(Duration.ofHours(1)))
          .webhookUrl("http://localhost:9000/reminders")
          .signingSecret("signing")
          .label("service", "reminders")
          .payload(appointment.asMap());
  scheduler.jobs().replace(job, reminder);
}

void remind(HttpExchange request) throws IOException {
  WebhookCall call =
      verifier.verify(request.getRequestBody().readAllBytes(), request.getRequestHeaders());
  // Use call.id() as the messaging service's idempotency key, so that a repeated call sends no
  // duplicate.
  IO.println("In an hour: " + call.fields().string("what").orElseThrow());
}

void respond(HttpExchange request, HttpHandler handler) throws IOException {
  int status = 204;
  try {
    handler.handle(request);
  } catch (WebhookException e) {
    status = 401;
  } catch (RuntimeException e) {
    e.printStackTrace();
    status = 500; // The scheduler retries the call.
  }
  request.sendResponseHeaders(status, -1);
  request.close();
}
