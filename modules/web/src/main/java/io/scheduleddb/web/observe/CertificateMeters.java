package io.scheduleddb.web.observe;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Exports the validity period of a TLS certificate. The gauges are 0 if there is none.
public final class CertificateMeters {
  private CertificateMeters() {}

  /// @param role the value of the label `certificate`
  /// @param certificate supplies the certificate in use at each scrape
  public static void register(
      MeterFactory meterFactory, String role, Supplier<@Nullable X509Certificate> certificate) {
    meterFactory.gauge(
        "scheduled_db_certificate_expiry_timestamp_seconds",
        "Time at which a TLS certificate expires, in seconds since 1970",
        "certificate",
        role,
        () -> seconds(certificate.get(), it -> it.getNotAfter().toInstant()));
    meterFactory.gauge(
        "scheduled_db_certificate_start_timestamp_seconds",
        "Time at which a TLS certificate became valid, in seconds since 1970",
        "certificate",
        role,
        () -> seconds(certificate.get(), it -> it.getNotBefore().toInstant()));
  }

  private static double seconds(
      @Nullable X509Certificate certificate, Function<X509Certificate, Instant> time) {
    return certificate == null ? 0 : (double) time.apply(certificate).getEpochSecond();
  }
}
