package io.scheduleddb.web.body;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.ByteOrderMark;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.IntConsumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// Reads a request body, decompressing it if it is gzipped. The size limit applies to the
/// decompressed bytes.
final class RequestBodyReader {
  private final ServerRequest request;
  private final int maxBytes;

  RequestBodyReader(ServerRequest request, int maxBytes) {
    this.request = request;
    this.maxBytes = maxBytes;
  }

  /// Reads the whole body. Throws if it is too large or can't be decoded.
  ///
  /// @param folder the directory in which a large body is spooled
  /// @param reserve called with the size of each chunk before it is stored; may throw to reject it
  SpooledBody spool(Path folder, IntConsumer reserve) {
    return spool(folder, reserve, in -> in);
  }

  /// Like [#spool], but converts the text to UTF-8 ([ByteOrderMark]).
  SpooledBody spoolText(Path folder, IntConsumer reserve) {
    return spool(folder, reserve, ByteOrderMark::toUtf8);
  }

  private interface Decoding {
    InputStream of(InputStream in) throws IOException;
  }

  private SpooledBody spool(Path folder, IntConsumer reserve, Decoding decoding) {
    boolean compressed = isCompressed();
    long length = compressed ? -1 : request.headers().contentLength().orElse(-1);
    if (length > maxBytes) {
      throw tooLarge();
    }
    try (InputStream in = request.content().inputStream()) {
      InputStream plain = compressed ? new GZIPInputStream(in, 4096) : in;
      return SpooledBody.read(decoding.of(new LimitedStream(plain, reserve)), length, folder);
    } catch (ZipException | EOFException e) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST, "Content-Encoding is gzip, but the body is not valid gzip");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Enforces the size limit while the body is read.
  private final class LimitedStream extends InputStream {
    private final InputStream in;
    private final IntConsumer reserve;
    private int size;

    LimitedStream(InputStream in, IntConsumer reserve) {
      this.in = in;
      this.reserve = reserve;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      int count = in.read(bytes, from, length);
      if (count > 0) {
        size += count;
        if (size > maxBytes) {
          throw tooLarge();
        }
        reserve.accept(count);
      }
      return count;
    }
  }

  private boolean isCompressed() {
    if (!request.headers().contains(HeaderNames.CONTENT_ENCODING)) {
      return false;
    }
    String encoding =
        String.join(", ", request.headers().values(HeaderNames.CONTENT_ENCODING)).strip();
    return switch (encoding.toLowerCase(Locale.ROOT)) {
      case "gzip", "x-gzip" -> true;
      case "identity", "" -> false;
      default ->
          throw new ProblemException(
              Problem.Kind.UNSUPPORTED_MEDIA_TYPE,
              "Content-Encoding must be gzip, or absent, not " + encoding);
    };
  }

  private ProblemException tooLarge() {
    return new ProblemException(
        Problem.Kind.TOO_LARGE, "the body is larger than the limit of " + maxBytes + " bytes");
  }
}
