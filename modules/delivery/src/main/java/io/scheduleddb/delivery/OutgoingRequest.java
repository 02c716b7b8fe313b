package io.scheduleddb.delivery;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.RequestBody;
import io.scheduleddb.api.delivery.RequestHeaders;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.api.proxy.EgressProxies;
import io.scheduleddb.api.proxy.ProxyServer;
import io.scheduleddb.delivery.connection.Origin;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// The serialized HTTP request of a delivery, and its destination.
final class OutgoingRequest {
  private final Origin origin;
  private final String method;
  private final byte[] bytes;

  private OutgoingRequest(Origin origin, String method, byte[] bytes) {
    this.origin = origin;
    this.method = method;
    this.bytes = bytes;
  }

  /// Builds the request for `delivery`, to be sent at `now`.
  ///
  /// @throws MalformedTargetException if the job's URL or method is invalid
  static OutgoingRequest of(
      Delivery delivery,
      Instant now,
      String userAgent,
      SigningOptions signing,
      EgressProxies proxies) {
    HttpUrl url = url(delivery.target().url());
    String method = delivery.target().method().toUpperCase(Locale.ROOT);
    if (!RequestHeaders.isToken(method) || method.equals("CONNECT")) {
      throw new MalformedTargetException("the method can't be sent");
    }
    byte[] body = RequestBody.of(delivery, method, now);
    List<Header> token = OidcTokenIssuer.authorization(delivery, now, signing);
    List<Header> headers =
        new ArrayList<>(RequestHeaders.of(delivery, body, now, userAgent, token));
    headers.addAll(WebhookSigner.signature(delivery, body, now, signing.keys().get()));
    return of(method, url, headers, body, proxies);
  }

  /// Builds a request, adding the framing and proxy headers to `own`.
  static OutgoingRequest of(
      String method, HttpUrl url, List<Header> own, byte[] body, EgressProxies proxies) {
    List<Header> headers = new ArrayList<>();
    headers.add(new Header("Host", url.authority()));
    headers.addAll(own);
    if (body.length > 0 || !RequestBody.isBare(method)) {
      headers.add(new Header("Content-Length", Integer.toString(body.length)));
    }
    Origin origin = Origin.of(url);
    ProxyServer proxy = proxies.of(origin.tls(), origin.host(), origin.port());
    String target = url.target();
    if (proxy != null && !proxy.tunnels(origin.tls())) {
      target = "http://" + url.authority() + target;
      String authorization = proxy.authorization();
      if (authorization != null) {
        headers.add(new Header("Proxy-Authorization", authorization));
      }
    }
    return new OutgoingRequest(origin, method, bytes(method, target, headers, body));
  }

  Origin origin() {
    return origin;
  }

  String method() {
    return method;
  }

  /// Returns the whole request, including the body.
  byte[] bytes() {
    return bytes;
  }

  private static HttpUrl url(String url) {
    try {
      return HttpUrl.of(url);
    } catch (IllegalArgumentException e) {
      throw new MalformedTargetException("the URL " + e.getMessage());
    }
  }

  private static byte[] bytes(String method, String target, List<Header> headers, byte[] body) {
    StringBuilder head = new StringBuilder(512);
    head.append(method).append(' ').append(target).append(" HTTP/1.1\r\n");
    for (Header header : headers) {
      head.append(header.name()).append(": ").append(header.value()).append("\r\n");
    }
    byte[] start = head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8);
    byte[] bytes = Arrays.copyOf(start, start.length + body.length);
    System.arraycopy(body, 0, bytes, start.length, body.length);
    return bytes;
  }
}
