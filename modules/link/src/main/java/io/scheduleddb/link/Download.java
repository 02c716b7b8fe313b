package io.scheduleddb.link;

import io.scheduleddb.api.cluster.NoRoomForCopyException;
import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpResponse.ResponseInfo;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Downloads a copy of a store to a file. If [#finish] returns, the file is complete and durable;
/// otherwise, it is deleted.
final class Download implements BodyHandler<byte[]>, AutoCloseable {
  private static final Pattern POSITION = Pattern.compile("(\\d{1,18})/(-1|\\d{1,18})");

  /// The space that must remain free for the Raft log after the download. On a small disk, the
  /// requirement is reduced to 1/32 of the disk's size.
  private static final long SPARE_BYTES = 32 << 20;

  private static final int SPARE_DISK_DIVISOR = 32;

  private final Path path;
  private final String address;
  private final LinkOptions.Limits limits;
  private final FileChannel file;
  private final Deadline deadline;
  private final BytesSubscriber body;
  private volatile @Nullable NoRoomForCopyException noRoom;
  private boolean complete;

  private Download(Path path, String address, LinkOptions.Limits limits) throws IOException {
    this.path = path;
    this.address = address;
    this.limits = limits;
    deadline = new Deadline(limits.copy());
    file =
        FileChannel.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    body = new BytesSubscriber(file, () -> deadline.extend(limits.silence()));
  }

  static Download begin(Path into, String address, LinkOptions.Limits limits) {
    try {
      return new Download(into, address, limits);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + into, e);
    }
  }

  /// Streams the body of a successful response to the file, so the `HttpResponse` has an empty
  /// body. An error response is read into memory instead.
  @Override
  public BodySubscriber<byte[]> apply(ResponseInfo response) {
    deadline.extend(limits.silence());
    return response.statusCode() == 200 && hasRoom(response)
        ? body
        : BodySubscribers.limiting(
            BodyHandlers.ofByteArray().apply(response), limits.documentBytes());
  }

  /// Checks the free space. Filling the disk would stop the node, whose log is on the same disk.
  private boolean hasRoom(ResponseInfo response) {
    long spare = Math.min(SPARE_BYTES, path.toFile().getTotalSpace() / SPARE_DISK_DIVISOR);
    long needed = response.headers().firstValueAsLong("Content-Length").orElse(0) + spare;
    long free = path.toFile().getUsableSpace();
    if (free < needed) {
      noRoom = new NoRoomForCopyException(needed, free);
    }
    return noRoom == null;
  }

  private void requireRoom() {
    NoRoomForCopyException shortage = noRoom;
    if (shortage != null) {
      throw shortage;
    }
  }

  /// Waits for the download to finish, verifies it, and returns its log position.
  LogPosition finish(CompletableFuture<HttpResponse<byte[]>> exchange) {
    try {
      HttpResponse<byte[]> response = await(exchange);
      requireRoom();
      PeerResponses.body(address, response);
      LogPosition position = verified(response);
      file.force(true);
      complete = true;
      return position;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + path, e);
    } finally {
      exchange.cancel(true);
    }
  }

  private HttpResponse<byte[]> await(CompletableFuture<HttpResponse<byte[]>> exchange)
      throws IOException {
    try {
      return deadline.await(exchange, address);
    } catch (ExecutionException e) {
      requireRoom();
      body.rethrow();
      throw PeerResponses.failure(address, e.getCause() == null ? e : e.getCause());
    }
  }

  private LogPosition verified(HttpResponse<byte[]> response) {
    String position = response.headers().firstValue("Scheduled-Db-Position").orElse("");
    String hash = response.headers().firstValue("Scheduled-Db-Sha256").orElse("");
    long length = response.headers().firstValueAsLong("Content-Length").orElse(-1);
    Matcher shape = POSITION.matcher(position);
    if (!shape.matches()) {
      throw PeerResponses.badResponse(address, "sent a copy without its log position");
    }
    if (length != body.bytes()) {
      throw PeerResponses.badResponse(
          address, "sent " + body.bytes() + " bytes of a copy, expected " + length);
    }
    String found = HexFormat.of().formatHex(body.sha256());
    if (!found.equalsIgnoreCase(hash)) {
      throw PeerResponses.badResponse(
          address, "sent a copy with hash " + found + ", expected " + hash);
    }
    return new LogPosition(Long.parseLong(shape.group(1)), Long.parseLong(shape.group(2)));
  }

  @Override
  public void close() {
    try {
      file.close();
      if (!complete) {
        Files.deleteIfExists(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close or delete " + path, e);
    }
  }
}
