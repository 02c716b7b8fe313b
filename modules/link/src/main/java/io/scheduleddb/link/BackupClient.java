package io.scheduleddb.link;

import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.BackupLabel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Downloads backups from nodes, for operator commands. It uses no proxy and follows no redirects,
/// so the token is sent only to the specified node.
public final class BackupClient implements AutoCloseable {
  private static final Pattern POSITION = Pattern.compile("(\\d{1,18})/(-1|\\d{1,18})");
  private static final Pattern DIGEST = Pattern.compile("sha-256=:([A-Za-z0-9+/]{43}=):");
  private static final Pattern NAME = Pattern.compile("filename=\"([A-Za-z0-9][\\w.-]{0,199})\"");

  private final LinkOptions options;
  private final HttpClient client;

  public BackupClient(LinkOptions options) {
    this.options = options;
    client = options.client().build();
  }

  /// A complete, verified backup.
  ///
  /// @param name the file name that the node suggests, without a directory
  /// @param position the log position; later entries are not included
  /// @param sha256 the hash of its bytes, in hexadecimal
  public record Received(String name, LogPosition position, long bytes, String sha256) {}

  /// Streams a backup from the node at `address`, such as `http://localhost:8080`, to `out`. Throws
  /// a [io.scheduleddb.api.ProblemException] if the node rejects the request, a `PeerLinkException`
  /// if the backup is incomplete or corrupt, and an [UncheckedIOException] if it cannot be written.
  /// After a failure, the output must be discarded.
  public Received download(URI address, WritableByteChannel out) {
    return download(address, options.limits().copy(), out);
  }

  /// @param timeout how long the node may take to create the backup
  public Received download(URI address, Duration timeout, WritableByteChannel out) {
    HttpRequest request =
        NodeRequests.get(address, "/backup", options.token())
            .header("User-Agent", BackupLabel.CONFIRMING_AGENT)
            .build();
    Deadline deadline = new Deadline(timeout);
    Duration idleTimeout = options.limits().silence();
    BytesSubscriber body = new BytesSubscriber(out, () -> deadline.extend(idleTimeout));
    BodyHandler<byte[]> handler =
        response -> {
          deadline.extend(idleTimeout);
          return response.statusCode() == 200
              ? body
              : BodySubscribers.limiting(
                  BodyHandlers.ofByteArray().apply(response), options.limits().documentBytes());
        };
    CompletableFuture<HttpResponse<byte[]>> exchange = client.sendAsync(request, handler);
    try {
      HttpResponse<byte[]> response = await(exchange, deadline, body, address.toString());
      PeerResponses.body(address.toString(), response);
      return verified(address.toString(), response.headers(), body);
    } finally {
      exchange.cancel(true);
    }
  }

  /// Returns the committed entries that follow `last`, or the current position if that is null.
  /// Fails like [#download].
  ///
  /// @param restorable whether the caller has stored a backup that is up to date
  public LogChunk entries(URI address, @Nullable LogChunk last, boolean restorable) {
    String query = "?restorable=" + restorable;
    if (last != null) {
      query += "&after=%s/%d/%d".formatted(last.cluster(), last.last().term(), last.last().index());
    }
    return get(address, "/backup/log" + query, options.token(), LogChunk::decode);
  }

  /// Returns the status of the node at `address`, without sending the token.
  public PeerStatus status(URI address) {
    return get(address, "/cluster/self", null, PeerJsonCodec::status);
  }

  private <T> T get(URI address, String path, @Nullable String token, Function<byte[], T> decode) {
    // The request's own timeout ends with the headers, so that a hung node is noticed quickly.
    CompletableFuture<HttpResponse<byte[]>> exchange =
        client.sendAsync(
            NodeRequests.get(address, path, token).timeout(options.limits().self()).build(),
            BodyHandlers.limiting(BodyHandlers.ofByteArray(), LogChunk.MAX_BYTES));
    String name = address.toString();
    try {
      return decode.apply(
          PeerResponses.body(name, new Deadline(options.limits().silence()).await(exchange, name)));
    } catch (ExecutionException e) {
      throw PeerResponses.failure(name, e.getCause() == null ? e : e.getCause());
    } catch (IllegalArgumentException e) {
      throw PeerResponses.badResponse(name, "sent an invalid response: " + e.getMessage());
    } finally {
      exchange.cancel(true);
    }
  }

  private static HttpResponse<byte[]> await(
      CompletableFuture<HttpResponse<byte[]>> exchange,
      Deadline deadline,
      BytesSubscriber body,
      String address) {
    try {
      return deadline.await(exchange, address);
    } catch (ExecutionException e) {
      try {
        body.rethrow();
      } catch (IOException failure) {
        throw new UncheckedIOException("can't be written: " + failure.getMessage(), failure);
      }
      throw PeerResponses.failure(address, e.getCause() == null ? e : e.getCause());
    }
  }

  private static Received verified(String address, HttpHeaders headers, BytesSubscriber body) {
    Matcher position = POSITION.matcher(headers.firstValue("Scheduled-Db-Position").orElse(""));
    Matcher digest = DIGEST.matcher(headers.firstValue("Repr-Digest").orElse(""));
    Matcher name = NAME.matcher(headers.firstValue("Content-Disposition").orElse(""));
    if (!position.matches() || !digest.matches() || !name.find()) {
      throw PeerResponses.badResponse(address, "returned a response that is not a backup");
    }
    byte[] found = body.sha256();
    HexFormat hex = HexFormat.of();
    byte[] expected = Base64.getDecoder().decode(digest.group(1));
    if (!Arrays.equals(found, expected)) {
      throw PeerResponses.badResponse(
          address,
          "sent a backup with hash %s, expected %s"
              .formatted(hex.formatHex(found), hex.formatHex(expected)));
    }
    return new Received(
        name.group(1),
        new LogPosition(Long.parseLong(position.group(1)), Long.parseLong(position.group(2))),
        body.bytes(),
        hex.formatHex(found));
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
