package io.scheduleddb.link;

import java.net.http.HttpResponse;

/// A complete HTTP response from another node.
///
/// @param contentType empty if the response has none
@SuppressWarnings("ArrayRecordComponent") // Responses are never compared.
record PeerResponse(int status, String contentType, byte[] body) {
  static PeerResponse of(HttpResponse<byte[]> response) {
    String contentType = response.headers().firstValue("Content-Type").orElse("");
    return new PeerResponse(response.statusCode(), contentType, response.body());
  }
}
