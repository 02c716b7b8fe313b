package io.scheduleddb.server.trust;

import io.scheduleddb.api.Event;
import io.scheduleddb.server.config.InvalidSettingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.security.Security;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Makes this machine's CA certificates the JVM's default trust store, so that every TLS client in
/// the process uses them. The runtime image includes no certificates, because they would come from
/// the build machine.
///
/// An operator who sets the JVM's own property `javax.net.ssl.trustStore` gets that store instead.
public final class SystemTrust {
  private static final String STORE_PROPERTY = "javax.net.ssl.trustStore";
  private static final String TYPE = "SystemCAs";
  private static final String NO_CERTIFICATES =
      "this machine has no CA certificates, so HTTPS servers can't be verified; install the"
          + " ca-certificates package or set "
          + CaBundle.FILE_VARIABLE;

  /// Null if the operator has chosen a Java trust store.
  private final @Nullable CompletableFuture<CaBundle> loading;

  private SystemTrust(@Nullable CompletableFuture<CaBundle> loading) {
    this.loading = loading;
  }

  /// Loads and installs the certificates. Must be called before TLS is first used.
  ///
  /// @throws InvalidSettingException if `SSL_CERT_FILE` or `SSL_CERT_DIR` is invalid
  public static SystemTrust install(Map<String, String> environment) {
    fallBackToJdk(environment);
    if (System.getProperty(STORE_PROPERTY) != null) {
      return new SystemTrust(null);
    }
    CaBundle.validate(environment);
    // Parsing a system's certificates takes a tenth of the startup time, so it runs concurrently.
    CompletableFuture<CaBundle> loading =
        CompletableFuture.supplyAsync(
            () -> CaBundle.load(environment, CaBundle.SYSTEM_FILES),
            Thread.ofPlatform().name("ca-loader").daemon()::start);
    register(() -> loading.join().certificates());
    return new SystemTrust(loading);
  }

  /// Like [#install], but loads the certificates only when TLS is first used, which suits CLI
  /// commands. If loading fails, a warning is written to standard error and no CA is trusted.
  public static void installLazily(Map<String, String> environment) {
    fallBackToJdk(environment);
    if (System.getProperty(STORE_PROPERTY) == null) {
      register(() -> loadOrExplain(environment));
    }
  }

  /// Selects the JDK's trust store if the portable jar runs on a system without a bundle, such as
  /// Windows.
  private static void fallBackToJdk(Map<String, String> environment) {
    Path store = Path.of(System.getProperty("java.home"), "lib", "security", "cacerts");
    if (Files.exists(store)
        && environment.getOrDefault(CaBundle.FILE_VARIABLE, "").isBlank()
        && environment.getOrDefault(CaBundle.DIRECTORY_VARIABLE, "").isBlank()
        && CaBundle.SYSTEM_FILES.stream().noneMatch(Files::isReadable)) {
      System.getProperties().putIfAbsent(STORE_PROPERTY, store.toString());
    }
  }

  private static List<Certificate> loadOrExplain(Map<String, String> environment) {
    try {
      CaBundle bundle = CaBundle.load(environment, CaBundle.SYSTEM_FILES);
      if (bundle.certificates().isEmpty()) {
        System.err.println("warning: " + NO_CERTIFICATES);
      }
      return bundle.certificates();
    } catch (InvalidSettingException e) {
      System.err.println("warning: " + e.getMessage());
      return List.of();
    }
  }

  /// Logs where the certificates are from, and warns if there are none.
  public void log() {
    CaBundle bundle = loading == null ? null : loading.join();
    if (bundle == null) {
      Event.of("ca-certificates")
          .with("source", System.getProperty(STORE_PROPERTY))
          .info("using the Java trust store in " + STORE_PROPERTY);
    } else if (bundle.certificates().isEmpty()) {
      Event.of("no-ca-certificates").warn(NO_CERTIFICATES);
    } else {
      Event.of("ca-certificates")
          .with(
              "source",
              bundle.sources().stream().map(Path::toString).collect(Collectors.joining(":")))
          .with("count", bundle.certificates().size())
          .with("skipped", bundle.skipped())
          .info("loaded the CA certificates");
    }
  }

  private static void register(Supplier<List<Certificate>> certificates) {
    Security.addProvider(new StoreProvider(certificates));
    // NONE means that the store has no file.
    System.setProperty(STORE_PROPERTY, "NONE");
    System.setProperty(STORE_PROPERTY + "Type", TYPE);
  }

  private static final class StoreProvider extends Provider {
    private static final long serialVersionUID = 1L;

    StoreProvider(Supplier<List<Certificate>> certificates) {
      super(TYPE, "1", "The operating system's CA certificates");
      putService(
          new Service(this, "KeyStore", TYPE, CaKeyStore.class.getName(), null, null) {
            @Override
            public Object newInstance(@Nullable Object parameter) {
              return new CaKeyStore(certificates.get());
            }
          });
    }
  }
}
