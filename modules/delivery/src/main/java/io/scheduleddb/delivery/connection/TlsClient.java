package io.scheduleddb.delivery.connection;

import io.scheduleddb.api.proxy.AddressLiterals;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.StandardConstants;

/// Performs TLS handshakes and verifies receivers' certificates.
///
/// The JDK sends the server name (SNI) only if it contains a dot, and rejects names with an
/// underscore. Docker and Kubernetes services have such names, and their proxies select
/// certificates by SNI. This class therefore always sends the name, and performs its own host name
/// verification for names that contain an underscore.
public final class TlsClient {
  /// The type of a DNS entry among a certificate's alternative names (RFC 5280 §4.2.1.6).
  private static final Integer DNS_NAME = 2;

  private final SSLContext context;

  public TlsClient(SSLContext context) {
    this.context = context;
  }

  /// An SNI host name. The JDK's own class rejects underscores.
  private static final class Name extends SNIServerName {
    Name(String host) {
      super(StandardConstants.SNI_HOST_NAME, host.getBytes(StandardCharsets.US_ASCII));
    }
  }

  /// Returns whether the JDK can verify `host`.
  public static boolean isOrdinary(String host) {
    return host.indexOf('_') < 0;
  }

  /// Starts TLS on a connection to `origin`.
  ///
  /// @param sendServerName whether to send the server name (SNI)
  /// @throws HandshakeException if the handshake fails, in which case no request was sent
  public SSLSocket handshake(Origin origin, Socket connection, boolean sendServerName)
      throws IOException {
    String host = name(origin.host());
    boolean ordinary = isOrdinary(host);
    try {
      SSLSocket socket =
          (SSLSocket)
              context.getSocketFactory().createSocket(connection, host, origin.port(), true);
      SSLParameters parameters = socket.getSSLParameters();
      if (!AddressLiterals.isLiteral(host)) {
        parameters.setServerNames(sendServerName ? List.of(new Name(host)) : List.of());
      }
      parameters.setEndpointIdentificationAlgorithm(ordinary ? "HTTPS" : null);
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      if (!ordinary) {
        check(host, socket.getSession().getPeerCertificates()[0]);
      }
      return socket;
    } catch (IOException e) {
      throw new HandshakeException(e);
    }
  }

  /// Returns `host` as it appears in certificates: without a trailing dot or an IPv6 zone.
  private static String name(String host) {
    int zone = host.indexOf('%');
    return zone >= 0
        ? host.substring(0, zone)
        : host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
  }

  private static void check(String host, Certificate certificate)
      throws SSLPeerUnverifiedException {
    try {
      Collection<List<?>> names = ((X509Certificate) certificate).getSubjectAlternativeNames();
      if (names != null
          && names.stream()
              .anyMatch(name -> DNS_NAME.equals(name.getFirst()) && covers(name.get(1), host))) {
        return;
      }
    } catch (CertificateParsingException e) {
      // Unparseable names match no host.
    }
    throw new SSLPeerUnverifiedException("the certificate doesn't name " + host);
  }

  /// Returns whether `name` is `host`, or a wildcard that matches it, as `*.example.com` matches
  /// `a_b.example.com`. At least two labels must follow the `*` (RFC 9525 §6.3).
  private static boolean covers(Object name, String host) {
    int dot = host.indexOf('.');
    boolean parent = dot > 0 && host.indexOf('.', dot + 1) > 0;
    return host.equalsIgnoreCase((String) name)
        || (parent && ("*" + host.substring(dot)).equalsIgnoreCase((String) name));
  }
}
