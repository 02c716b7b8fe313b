package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Sends requests to a server and reads the responses.
public final class ServerConnection implements AutoCloseable {
  /// The connect timeout. On a busy machine, a new process can take seconds to open its first
  /// connection, especially with TLS.
  private static final Duration CONNECTING = Duration.ofSeconds(10);

  /// The response timeout. It exceeds the slowest normal request, such as a bulk change of 1,000
  /// jobs.
  private static final Duration ANSWERING = Duration.ofMinutes(2);

  /// The maximum number of attempts per request. A failover takes up to two seconds.
  private static final int TRIES = 4;

  private static final Duration PAUSE = Duration.ofSeconds(1);

  /// The default page size for lists.
  private static final int PAGE = 500;

  private static final int LIMITED = 429;
  private static final int UNAVAILABLE = 503;
  private static final int UNAUTHORIZED = 401;

  private final ServerSettings settings;
  private final Credentials credentials;
  private final HttpClient client;
  private final NamespaceCheck namespace;

  /// Creates a connection that authenticates with the API key in the settings, if any.
  public ServerConnection(ServerSettings settings) {
    this(settings, settings::key);
  }

  public ServerConnection(ServerSettings settings, Credentials credentials) {
    this.settings = settings;
    this.credentials = credentials;
    this.namespace = new NamespaceCheck(this, settings.namespace());
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(CONNECTING);
    if (settings.url().getScheme().equals("http")) {
      builder.sslContext(ServerTrust.none());
    } else if (settings.authorities() != null) {
      builder.sslContext(ServerTrust.of(settings.authorities()));
    }
    client = builder.build();
  }

  /// @throws RefusedException if the server rejects the request
  public ServerAnswer get(RequestUrl url) {
    return send("GET", url, null);
  }

  /// @param body the body, or null for none
  /// @param headers alternating names and values
  /// @throws RefusedException if the server rejects the request
  public ServerAnswer send(
      String method, RequestUrl url, @Nullable JsonValue body, String... headers) {
    return answer(exchange(url, request(method, url, body, headers)));
  }

  /// Sends a body that is not JSON.
  ///
  /// @throws RefusedException if the server rejects the request
  public ServerAnswer sendText(String method, RequestUrl url, String type, String body) {
    HttpRequest.Builder request = request(url).method(method, BodyPublishers.ofString(body));
    return answer(exchange(url, request.header("Content-Type", type).build()));
  }

  private ServerAnswer answer(HttpResponse<InputStream> response) {
    String revision = response.headers().firstValue("ETag").orElse("");
    try (InputStream in = response.body()) {
      byte[] bytes = in.readAllBytes();
      JsonObject answer = bytes.length == 0 ? JsonValue.EMPTY_JSON_OBJECT : object(bytes);
      return new ServerAnswer(response.statusCode(), revision, ResponseDate.of(response), answer);
    } catch (JsonException e) {
      throw strange();
    } catch (IOException e) {
      throw lost(e);
    }
  }

  private JsonObject object(byte[] bytes) {
    try (JsonParser parser = JsonDocuments.JSON.createParser(new ByteArrayInputStream(bytes))) {
      if (JsonDocuments.value(parser, parser.next()) instanceof JsonObject object) {
        return object;
      }
      throw strange();
    }
  }

  /// Passes the items of a paginated list to `each`, and returns their number. Only one item is in
  /// memory at a time.
  ///
  /// @param list the response field that contains the items
  /// @param most the maximum number of items
  public long forEach(RequestUrl url, String list, long most, Consumer<JsonObject> each) {
    return forEach(url, list, most, PAGE, each);
  }

  /// Iterates over a list with a custom page size.
  public long forEach(RequestUrl url, String list, long most, int size, Consumer<JsonObject> each) {
    long[] count = {0};
    String cursor = "";
    while (cursor != null && count[0] < most) {
      long page = Math.min(most - count[0], size);
      RequestUrl next = url.and("limit", page).with("cursor", cursor.isEmpty() ? null : cursor);
      cursor =
          page(
              next,
              list,
              item -> {
                count[0]++;
                each.accept(item);
              });
    }
    return count[0];
  }

  private @Nullable String page(RequestUrl url, String list, Consumer<JsonObject> each) {
    HttpResponse<InputStream> response = exchange(url, request("GET", url, null));
    String cursor = null;
    try (InputStream in = response.body();
        JsonParser parser = JsonDocuments.JSON.createParser(in)) {
      parser.next();
      while (parser.next() == JsonParser.Event.KEY_NAME) {
        String name = parser.getString();
        parser.next();
        if (name.equals(list)) {
          while (parser.next() != JsonParser.Event.END_ARRAY) {
            each.accept(JsonDocuments.value(parser, parser.currentEvent()).asJsonObject());
          }
        } else if (parser.getValue() instanceof JsonString text && name.equals("next_cursor")) {
          cursor = text.getString();
        }
      }
      return cursor;
    } catch (JsonException | IllegalStateException e) {
      throw strange();
    } catch (IOException e) {
      throw lost(e);
    }
  }

  /// Sends a request and returns its successful response.
  private HttpResponse<InputStream> exchange(RequestUrl url, HttpRequest request) {
    try {
      return exchange(request);
    } catch (RefusedException e) {
      if (url.isOfChosenNamespace()) {
        namespace.after(e);
      }
      throw e;
    }
  }

  private HttpResponse<InputStream> exchange(HttpRequest request) {
    for (int tries = 1; ; tries++) {
      try {
        HttpResponse<InputStream> response = authorized(request);
        if (response.statusCode() / 100 == 2) {
          return response;
        }
        int status = response.statusCode();
        Duration pause = pause(response);
        RefusedException refusal = refusal(response);
        if (status == UNAVAILABLE && tries == TRIES) {
          throw new CliException(
              CliException.UNAVAILABLE, settings.url() + ": " + refusal.detail());
        }
        if (pause == null || tries == TRIES) {
          throw refusal;
        }
        LockSupport.parkNanos(pause.toNanos());
      } catch (IOException e) {
        throw lost(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CliException(CliException.UNAVAILABLE, "interrupted");
      }
    }
  }

  /// Returns the delay before a retry, or null if a retry is pointless or the delay would be ten
  /// seconds or more.
  private static @Nullable Duration pause(HttpResponse<?> response) {
    if (response.statusCode() != LIMITED) {
      return response.statusCode() == UNAVAILABLE ? PAUSE : null;
    }
    String seconds = response.headers().firstValue("Retry-After").orElse("");
    return seconds.matches("\\d") ? Duration.ofSeconds(Long.parseLong(seconds)) : null;
  }

  /// Sends a request with the token. If the token is rejected, renews it and retries once.
  private HttpResponse<InputStream> authorized(HttpRequest request)
      throws IOException, InterruptedException {
    HttpResponse<InputStream> response =
        client.send(withToken(request), BodyHandlers.ofInputStream());
    if (response.statusCode() != UNAUTHORIZED || !credentials.renew()) {
      return response;
    }
    response.body().close();
    return client.send(withToken(request), BodyHandlers.ofInputStream());
  }

  private HttpRequest withToken(HttpRequest request) {
    String token = credentials.token();
    return token == null
        ? request
        : HttpRequest.newBuilder(request, (name, value) -> true)
            .setHeader("Authorization", "Bearer " + token)
            .build();
  }

  private HttpRequest request(
      String method, RequestUrl url, @Nullable JsonValue body, String... headers) {
    HttpRequest.Builder request =
        request(url)
            .method(
                method,
                body == null
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(JsonDocuments.compact(body)));
    if (body != null) {
      request.header("Content-Type", "application/json");
    }
    if (method.equals("POST")) {
      // Makes retries safe.
      request.header("Idempotency-Key", UUID.randomUUID().toString());
    }
    for (int i = 0; i < headers.length; i += 2) {
      request.setHeader(headers[i], headers[i + 1]);
    }
    return request.build();
  }

  private HttpRequest.Builder request(RequestUrl url) {
    String base = settings.url().toString().replaceFirst("/+$", "");
    return HttpRequest.newBuilder(URI.create(base + url.path(settings.namespace())))
        .timeout(ANSWERING);
  }

  /// Returns the server's error message, which lists each field if several are invalid.
  private RefusedException refusal(HttpResponse<InputStream> response) throws IOException {
    try (InputStream in = response.body()) {
      byte[] bytes = in.readAllBytes();
      JsonObject problem =
          JsonDocuments.JSON.createReader(new ByteArrayInputStream(bytes)).readObject();
      List<JsonObject> errors = JsonFields.objects(problem, "errors");
      String detail = JsonFields.text(problem, "detail");
      if (errors.size() > 1) {
        StringBuilder all = new StringBuilder();
        errors.forEach(error ->
            all.append(all.isEmpty() ? "" : "; ")
                .append(JsonFields.text(error, "pointer"))
                .append(' ')
                .append(JsonFields.text(error, "detail")));
        detail = all.toString();
      }
      return new RefusedException(
          response.statusCode(),
          response.statusCode() == UNAUTHORIZED
              ? (detail + ". " + advice()).replaceFirst("\\. $", "")
              : detail,
          FieldError.of(problem));
    } catch (JsonException e) {
      return new RefusedException(
          response.statusCode(),
          "the server responded with status " + response.statusCode() + " and no JSON body",
          List.of());
    }
  }

  /// Returns what the user can do about an authentication failure; may be empty.
  public String advice() {
    return credentials.advice();
  }

  private CliException strange() {
    return new CliException(
        CliException.UNAVAILABLE, settings.url() + " returned a response that is not valid JSON");
  }

  private CliException lost(IOException e) {
    String hint =
        settings.url().equals(ServerSettings.STANDARD) && !(e instanceof SSLException)
            ? ". To use another server, set SCHEDULED_DB_URL or --server"
            : "";
    return new CliException(
        CliException.UNAVAILABLE,
        "no response from %s: %s%s".formatted(settings.url(), LostConnection.reason(e), hint));
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
