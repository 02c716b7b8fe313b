package io.scheduleddb.server.config;

import io.scheduleddb.identity.OidcOptions;
import io.scheduleddb.identity.Roles;
import io.scheduleddb.identity.RolesFileParser;
import io.scheduleddb.server.credentials.EgressTls;
import io.scheduleddb.server.credentials.ReloadedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Reads the settings for OpenID Connect sign-in and roles.
final class IdentitySettings {
  private static final Pattern WORD = Pattern.compile("[\\x21-\\x7e]{1,255}");

  private static final Pattern WORDS = Pattern.compile("[\\x20-\\x7e]{0,1000}");

  private static final List<Setting> OTHERS =
      List.of(
          Setting.OIDC_CLIENT_ID,
          Setting.OIDC_CLIENT_SECRET_FILE,
          Setting.OIDC_AUDIENCE,
          Setting.OIDC_ROLES_CLAIM,
          Setting.ROLES_FILE);

  private IdentitySettings() {}

  /// Returns the options, or null if no identity provider is configured.
  static @Nullable OidcOptions of(SettingSource settings) {
    String client = settings.text(Setting.OIDC_CLIENT_ID, "scheduled-db", WORD);
    String claim = settings.text(Setting.OIDC_ROLES_CLAIM, "roles", WORD);
    String audiences = settings.text(Setting.OIDC_AUDIENCE, "", WORDS);
    Path secret = settings.file(Setting.OIDC_CLIENT_SECRET_FILE);
    Path roles = settings.file(Setting.ROLES_FILE);
    String issuer = settings.get(Setting.OIDC_ISSUER);
    if (issuer == null) {
      requireNone(settings);
      return null;
    }
    if (!PublicUrlParser.isAddress(issuer)) {
      throw InvalidSettingException.of(
          Setting.OIDC_ISSUER, issuer, "a URL such as https://id.example.com/realms/acme");
    }
    return new OidcOptions(
        issuer,
        client,
        secret(secret),
        audiences(client, audiences),
        claim,
        roles(roles),
        tls(settings.file(Setting.EGRESS_CA_FILE)));
  }

  private static void requireNone(SettingSource settings) {
    for (Setting other : OTHERS) {
      if (settings.get(other) != null) {
        throw new InvalidSettingException(other + " needs OIDC_ISSUER");
      }
    }
  }

  private static Set<String> audiences(String client, String others) {
    Set<String> audiences = new HashSet<>(Set.of(client));
    Pattern.compile(",").splitAsStream(others).map(String::strip).forEach(audiences::add);
    audiences.remove("");
    return audiences;
  }

  private static @Nullable Supplier<String> secret(@Nullable Path file) {
    return file == null
        ? null
        : reloaded(Setting.OIDC_CLIENT_SECRET_FILE, () -> Files.readString(file).strip());
  }

  private static Supplier<Roles> roles(@Nullable Path file) {
    return file == null
        ? () -> Roles.STANDARD
        : reloaded(Setting.ROLES_FILE, () -> RolesFileParser.parse(Files.readString(file)));
  }

  private static <T> Supplier<T> reloaded(Setting setting, ReloadedFile.Reader<T> reader) {
    try {
      return ReloadedFile.of(setting.name(), reader);
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidSettingException(setting + " can't be used: " + e.getMessage());
    }
  }

  /// Returns a context that trusts the same CAs as calls to receivers do.
  private static @Nullable SSLContext tls(@Nullable Path authorities) {
    try {
      return authorities == null ? null : EgressTls.of(authorities, Map.of());
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidSettingException("EGRESS_CA_FILE can't be used: " + e.getMessage());
    }
  }
}
