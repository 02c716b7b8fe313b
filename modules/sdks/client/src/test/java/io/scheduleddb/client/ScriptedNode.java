package io.scheduleddb.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * A fake node that sends scripted responses, disconnects or hangs. Liveness checks are outside the
 * script.
 */
final class ScriptedNode implements AutoCloseable {
  /** Reads the request and closes the connection, like a node that is killed. */
  static final String DISCONNECTS = "";

  /** Reads the request and never responds. */
  static final String HANGS = "…";

  private final ServerSocket listener;
  private final Function<Request, String> responder;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private volatile boolean isFrozen;

  record Request(String line, Map<String, String> headers, String body) {}

  /** Sends the responses in order, and then keeps repeating the last. */
  ScriptedNode(String... responses) throws IOException {
    this(inOrder(responses));
  }

  /** Computes the response to each request. */
  ScriptedNode(Function<Request, String> responder) throws IOException {
    listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    this.responder = responder;
    Thread.ofVirtual().start(this::listen);
  }

  /** Returns a node that responds to nothing, not even to a liveness check. */
  static ScriptedNode frozen() throws IOException {
    ScriptedNode node = new ScriptedNode(HANGS);
    node.isFrozen = true;
    return node;
  }

  private static Function<Request, String> inOrder(String... responses) {
    Queue<String> rest = new ConcurrentLinkedQueue<>(List.of(responses));
    return _ -> Objects.requireNonNullElse(rest.poll(), responses[responses.length - 1]);
  }

  static String response(int status, String body, String... headers) {
    return "HTTP/1.1 %d x\r\nContent-Length: %d\r\n%s\r\n%s"
        .formatted(
            status,
            body.getBytes(StandardCharsets.UTF_8).length,
            String.join("", List.of(headers).stream().map(each -> each + "\r\n").toList()),
            body);
  }

  /** Returns a URL that refuses connections. */
  static String closedPort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return "http://127.0.0.1:" + free.getLocalPort();
    }
  }

  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  List<Request> requests() {
    return requests;
  }

  Request onlyRequest() {
    if (requests.size() != 1) {
      throw new AssertionError("requests: " + requests);
    }
    return requests.get(0);
  }

  int connections() {
    return open.size();
  }

  private void listen() {
    try {
      while (true) {
        Socket socket = listener.accept();
        open.add(socket);
        Thread.ofVirtual().start(() -> serve(socket));
      }
    } catch (IOException e) {
      // The listener was closed.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      InputStream in = new BufferedInputStream(socket.getInputStream());
      for (String line = line(in); !line.isEmpty(); line = line(in)) {
        String response = respond(read(line, in));
        if (response.equals(DISCONNECTS)) {
          return;
        }
        if (!response.equals(HANGS)) {
          socket.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        }
      }
    } catch (IOException e) {
      // The client disconnected.
    } finally {
      open.remove(socket);
    }
  }

  private String respond(Request request) {
    if (request.line().startsWith("GET /health/live ")) {
      return isFrozen ? HANGS : response(200, "{}");
    }
    requests.add(request);
    return responder.apply(request);
  }

  private static Request read(String first, InputStream in) throws IOException {
    Map<String, String> headers = new TreeMap<>();
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      int colon = line.indexOf(':');
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).trim());
    }
    int length = Integer.parseInt(headers.getOrDefault("content-length", "0"));
    return new Request(first, headers, new String(in.readNBytes(length), StandardCharsets.UTF_8));
  }

  private static String line(InputStream in) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) {
      if (c != '\r') {
        line.write(c);
      }
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : open) {
      socket.close();
    }
  }
}
