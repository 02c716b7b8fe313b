package io.scheduleddb.web.endpoint;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/// Serves the dashboard's files from `META-INF/ui`. The dashboard itself uses only the public API.
public final class DashboardEndpoints {
  private static final String FOLDER = "/META-INF/ui/";
  private static final String INDEX = "index.html";
  private static final Pattern NAME =
      Pattern.compile("([a-z-]+/)?[a-z][a-z.-]*\\.(html|css|js|svg)");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "svg", "image/svg+xml");

  /// Blocks resources from other origins, and keeps user text from running as a script.
  private static final Header POLICY =
      HeaderValues.createCached(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src"
              + " 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'");

  /// Makes the browser revalidate its cached copy.
  private static final Header NO_CACHE =
      HeaderValues.createCached(HeaderNames.CACHE_CONTROL, "no-cache");

  private static final Header ZIPPED =
      HeaderValues.createCached(HeaderNames.CONTENT_ENCODING, "gzip");
  private static final Header VARY = HeaderValues.createCached(HeaderNames.VARY, "Accept-Encoding");

  private static final Map<String, Asset> ASSETS = new ConcurrentHashMap<>();

  private DashboardEndpoints() {}

  private record Asset(Header type, Header tag, byte[] plain, byte[] zipped) {}

  /// `GET /`: redirects browsers to the dashboard. Other clients get 404.
  public static ApiResponse home(ApiRequest exchange) {
    String accepts = exchange.request().headers().first(HeaderNames.ACCEPT).orElse("");
    if (!accepts.contains("text/html")) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND,
          "this path serves the dashboard to browsers; see /openapi.yaml for the API");
    }
    return redirect(exchange);
  }

  /// Redirects to the dashboard. The query string is kept, because links in notifications use it to
  /// select the namespace.
  private static ApiResponse redirect(ApiRequest exchange) {
    String query = exchange.request().query().rawValue();
    return ApiResponse.json(Status.FOUND_302, new JsonBuffer())
        .with(
            HeaderValues.create(HeaderNames.LOCATION, query.isEmpty() ? "/ui/" : "/ui/?" + query));
  }

  /// `GET /ui/`. The page's relative links need the trailing slash, so `/ui` is redirected.
  public static ApiResponse index(ApiRequest exchange) {
    boolean folder = exchange.request().prologue().uriPath().rawPath().endsWith("/");
    return folder ? respond(INDEX, exchange.request()) : redirect(exchange);
  }

  /// `GET /ui/{file}` and `GET /ui/{folder}/{file}`.
  public static ApiResponse file(ApiRequest exchange) {
    return respond(String.join("/", exchange.names()), exchange.request());
  }

  private static ApiResponse respond(String name, ServerRequest request) {
    Asset asset = NAME.matcher(name).matches() ? ASSETS.computeIfAbsent(name, n -> read(n)) : null;
    if (asset == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "no resource exists at this path");
    }
    boolean cached =
        request.headers().first(HeaderNames.IF_NONE_MATCH).orElse("").contains(asset.tag.get());
    boolean zipped =
        request.headers().first(HeaderNames.ACCEPT_ENCODING).orElse("").contains("gzip");
    ApiResponse response =
        cached
            ? ApiResponse.notModified()
            : ApiResponse.octets(zipped ? asset.zipped : asset.plain).typed(asset.type);
    response = response.with(asset.tag).with(NO_CACHE).with(VARY).with(POLICY);
    return zipped && !cached ? response.with(ZIPPED) : response;
  }

  private static @Nullable Asset read(String name) {
    try (InputStream file = DashboardEndpoints.class.getResourceAsStream(FOLDER + name)) {
      if (file == null) {
        return null;
      }
      byte[] plain = file.readAllBytes();
      ByteArrayOutputStream zipped = new ByteArrayOutputStream();
      try (GZIPOutputStream out = new GZIPOutputStream(zipped)) {
        out.write(plain);
      }
      String type = String.valueOf(TYPES.get(name.substring(name.lastIndexOf('.') + 1)));
      String tag = HexFormat.of().formatHex(Sha256.newDigest().digest(plain), 0, 8);
      return new Asset(
          HeaderValues.create(HeaderNames.CONTENT_TYPE, type),
          HeaderValues.create(HeaderNames.ETAG, "\"" + tag + "\""),
          plain,
          zipped.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
