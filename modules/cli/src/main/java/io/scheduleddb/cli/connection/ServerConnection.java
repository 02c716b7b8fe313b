package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.client.http.HttpResult;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Sends requests to a server and reads the responses.
public final class ServerConnection implements AutoCloseable {
  /// The default page size for lists.
  private static final int PAGE = 500;

  private static final Set<String> KEYED_METHODS = Set.of("POST", "PUT", "PATCH");

  private final ServerSettings settings;
  private final Credentials credentials;
  private final ServerTransport transport;
  private final NamespaceCheck namespace;
  private UnaryOperator<String> fieldErrors = UnaryOperator.identity();
  private LongConsumer searchProgress = _ -> {};
  private ServerWarnings warnings = new ServerWarnings(_ -> {});

  /// The API key from the settings. It takes precedence over a sign-in, so `login` is no remedy if
  /// the server rejects it.
  private record ConfiguredKey(@Nullable String token) implements Credentials {
    @Override
    public String advice() {
      return token == null
          ? Credentials.super.advice()
          : "Check the key in --key-file, SCHEDULED_DB_KEY, SCHEDULED_DB_KEY_FILE or the context";
    }

    @Override
    public String toString() {
      return "ConfiguredKey";
    }
  }

  /// Creates a connection that authenticates with the API key in the settings, if any.
  public ServerConnection(ServerSettings settings) {
    this(settings, new ConfiguredKey(settings.key()));
  }

  public ServerConnection(ServerSettings settings, Credentials credentials) {
    this.settings = settings;
    this.credentials = credentials;
    this.namespace = new NamespaceCheck(this, settings.namespace());
    this.transport = new ServerTransport(settings, credentials);
  }

  /// Passes the server's warnings to `sink`. Must be called before the first request.
  public void onWarning(Consumer<String> sink) {
    warnings = new ServerWarnings(sink);
  }

  /// Passes the number of pages read to `sink` whenever a search continues after a short page.
  public void onSearchProgress(LongConsumer sink) {
    searchProgress = sink;
  }

  /// Drops the warnings that start with `prefix`, because another request of this command removes
  /// their cause.
  public void ignoreWarnings(String prefix) {
    warnings.ignore(prefix);
  }

  /// Reports a warning about the server, once per command.
  public void warn(String text) {
    warnings.report(text);
  }

  /// Rewrites the messages of errors that concern fields.
  public void onFieldError(UnaryOperator<String> rewrite) {
    fieldErrors = rewrite;
  }

  /// @throws RefusedException if the server rejects the request
  public ServerResponse get(RequestUrl url) {
    return send("GET", url, null);
  }

  /// @param body the body, or null for none
  /// @param headers alternating names and values
  /// @throws RefusedException if the server rejects the request
  public ServerResponse send(
      String method, RequestUrl url, @Nullable JsonValue body, String... headers) {
    Map<String, String> all = new HashMap<>();
    if (body != null) {
      all.put("Content-Type", "application/json");
    }
    if (KEYED_METHODS.contains(method)) {
      // The idempotency key makes it safe to retry the request.
      all.put("Idempotency-Key", UUID.randomUUID().toString());
    }
    for (int i = 0; i < headers.length; i += 2) {
      all.put(headers[i], headers[i + 1]);
    }
    return respond(exchange(method, url, all, body == null ? null : JsonDocuments.compact(body)));
  }

  /// Sends a `POST` that would take effect twice if it were repeated. It is retried only if it
  /// certainly had no effect.
  ///
  /// @throws RefusedException if the server rejects the request
  public ServerResponse postOnce(RequestUrl url, JsonValue body) {
    return sendText("POST", url, "application/json", JsonDocuments.compact(body));
  }

  /// Sends a body of any media type, without an idempotency key.
  ///
  /// @throws RefusedException if the server rejects the request
  public ServerResponse sendText(String method, RequestUrl url, String type, String body) {
    return respond(exchange(method, url, Map.of("Content-Type", type), body));
  }

  private ServerResponse respond(HttpResult.Response response) {
    String revision = response.headers().firstValue("ETag").orElse("");
    try (InputStream in = response.content().stream()) {
      byte[] bytes = in.readAllBytes();
      JsonObject received = bytes.length == 0 ? JsonValue.EMPTY_JSON_OBJECT : object(bytes);
      return new ServerResponse(
          response.status(), revision, ResponseDate.of(response.headers()), received);
    } catch (JsonException e) {
      throw unexpectedResponse();
    } catch (IOException e) {
      throw transport.lost(e);
    }
  }

  private JsonObject object(byte[] bytes) {
    try (JsonParser parser = JsonDocuments.PARSERS.createParser(new ByteArrayInputStream(bytes))) {
      if (JsonDocuments.value(parser, parser.next()) instanceof JsonObject object) {
        return object;
      }
      throw unexpectedResponse();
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
    for (long pages = 1; cursor != null && count[0] < most; pages++) {
      long page = Math.min(most - count[0], size);
      long countIfFull = count[0] + page;
      RequestUrl next = url.and("limit", page).with("cursor", cursor.isEmpty() ? null : cursor);
      cursor =
          page(
              next,
              list,
              item -> {
                count[0]++;
                each.accept(item);
              });
      if (cursor != null && count[0] < countIfFull) {
        searchProgress.accept(pages);
      }
    }
    return count[0];
  }

  private @Nullable String page(RequestUrl url, String list, Consumer<JsonObject> each) {
    HttpResult.Response response = exchange("GET", url, Map.of(), null);
    String cursor = null;
    try (InputStream in = response.content().stream();
        JsonParser parser = JsonDocuments.PARSERS.createParser(in)) {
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
    } catch (JsonException
        | IllegalStateException
        | NoSuchElementException
        | ClassCastException e) {
      throw e.getCause() instanceof IOException lost ? transport.lost(lost) : unexpectedResponse();
    } catch (IOException e) {
      throw transport.lost(e);
    }
  }

  /// Sends a request and returns its successful response.
  private HttpResult.Response exchange(
      String method, RequestUrl url, Map<String, String> headers, @Nullable String body) {
    try {
      HttpResult.Response response =
          transport.send(method, url.path(settings.namespace()), headers, body);
      warnings.report(response.headers());
      return response;
    } catch (RefusedException e) {
      if (url.isOfChosenNamespace()) {
        namespace.after(e);
      }
      throw e.rewritten(fieldErrors);
    }
  }

  /// Returns what the user can do about an authentication failure; may be empty.
  public String advice() {
    return credentials.advice();
  }

  private CliException unexpectedResponse() {
    return new CliException(
        CliException.UNAVAILABLE, settings.url() + " returned a response that is not valid JSON");
  }

  @Override
  public void close() {
    warnings.finish();
    transport.close();
  }
}
