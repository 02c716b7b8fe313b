package io.scheduleddb.link;

import io.scheduleddb.api.audit.AuditRecord;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads a cluster's audit log from one of its nodes, for operator commands.
public final class AuditClient implements AutoCloseable {
  /// The page size. A full page stays below the response size limit even if all names in it have
  /// the maximum length.
  private static final int PAGE_SIZE = 200;

  private final LinkOptions options;
  private final HttpClient client;

  public AuditClient(LinkOptions options) {
    this.options = options;
    client = options.client().build();
  }

  /// A page of records, newest first.
  ///
  /// @param next the cursor of the next page, or null at the end of the log
  public record Page(List<AuditRecord> records, @Nullable String next) {
    public Page {
      records = List.copyOf(records);
    }
  }

  /// Reads a page from the node at `address`, such as `http://localhost:8080`. Throws a
  /// [io.scheduleddb.api.ProblemException] if the node rejects the request, and a
  /// [PeerLinkException] if there is no valid response.
  ///
  /// @param cursor the start of the page, or null for the newest record
  public Page read(URI address, @Nullable String cursor) {
    String query = "/audit?limit=" + PAGE_SIZE + (cursor == null ? "" : "&cursor=" + cursor);
    HttpRequest request =
        NodeRequests.get(address, query, options.token()).timeout(options.limits().copy()).build();
    HttpResponse<byte[]> response = NodeRequests.send(client, request, address, options.limits());
    try {
      return PeerJsonCodec.audit(PeerResponses.body(address.toString(), response));
    } catch (IllegalArgumentException e) {
      throw PeerResponses.badResponse(
          address.toString(), "returned a response that is " + e.getMessage());
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
