package io.scheduleddb.server.config;

import io.scheduleddb.identity.IdentityOptions;
import io.scheduleddb.identity.IssuersFileParser;
import io.scheduleddb.identity.MachineIssuer;
import io.scheduleddb.identity.OidcOptions;
import io.scheduleddb.identity.OidcOptions.ClientAuthentication;
import io.scheduleddb.identity.Roles;
import io.scheduleddb.identity.RolesFileParser;
import io.scheduleddb.server.credentials.ReloadedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the settings for OpenID Connect sign-in, machine issuers and roles.
final class IdentitySettings {
  private static final Pattern WORD = Pattern.compile("[\\x21-\\x7e]{1,255}");

  private static final Pattern WORDS = Pattern.compile("[\\x20-\\x7e]{0,1000}");

  /// The settings that apply only to the provider that signs users in.
  private static final List<Setting> FOR_USERS =
      List.of(
          Setting.OIDC_CLIENT_ID,
          Setting.OIDC_CLIENT_SECRET_FILE,
          Setting.OIDC_CLIENT_AUTH,
          Setting.OIDC_CLI_CLIENT_ID,
          Setting.OIDC_CLI_CLIENT_SECRET_FILE,
          Setting.OIDC_SCOPES,
          Setting.OIDC_AUDIENCE,
          Setting.OIDC_ROLES_CLAIM);

  private IdentitySettings() {}

  /// Returns the options, or null if no issuer is configured.
  static @Nullable IdentityOptions of(SettingSource settings) {
    OidcOptions users = users(settings);
    Path rolesFile = settings.file(Setting.ROLES_FILE);
    Path issuersFile = settings.file(Setting.OIDC_ISSUERS_FILE);
    IdentityNetwork network = IdentityNetwork.read(settings);
    if (users == null && issuersFile == null) {
      requireNone(
          settings,
          List.of(Setting.ROLES_FILE, Setting.OIDC_PROXY),
          "OIDC_ISSUER or OIDC_ISSUERS_FILE");
      return null;
    }
    Supplier<Roles> roles =
        rolesFile == null
            ? () -> Roles.STANDARD
            : reloaded(
                Setting.ROLES_FILE, () -> RolesFileParser.parse(Files.readString(rolesFile)));
    Supplier<List<MachineIssuer>> machines =
        issuersFile == null
            ? List::of
            : reloaded(
                Setting.OIDC_ISSUERS_FILE,
                () -> IssuersFileParser.parse(Files.readString(issuersFile), roles.get()));
    return new IdentityOptions(users, machines, roles, network);
  }

  private static @Nullable OidcOptions users(SettingSource settings) {
    String id = settings.text(Setting.OIDC_CLIENT_ID, "scheduled-db", WORD);
    String cliId = settings.text(Setting.OIDC_CLI_CLIENT_ID, id, WORD);
    String claim = settings.text(Setting.OIDC_ROLES_CLAIM, "roles", WORD);
    String audiences = settings.text(Setting.OIDC_AUDIENCE, "", WORDS);
    String scopes = settings.text(Setting.OIDC_SCOPES, "profile email", WORDS);
    ClientAuthentication authentication =
        settings.choice(
            Setting.OIDC_CLIENT_AUTH, ClientAuthentication.AUTO, ClientAuthentication.class);
    Path secret = settings.file(Setting.OIDC_CLIENT_SECRET_FILE);
    Path cliSecret = settings.file(Setting.OIDC_CLI_CLIENT_SECRET_FILE);
    String issuer = settings.get(Setting.OIDC_ISSUER);
    if (issuer == null) {
      requireNone(settings, FOR_USERS, "OIDC_ISSUER");
      return null;
    }
    if (!PublicUrlParser.isAddress(issuer)) {
      throw InvalidSettingException.of(
          Setting.OIDC_ISSUER, issuer, "a URL such as https://id.example.com/realms/acme");
    }
    if (cliSecret != null && cliId.equals(id)) {
      throw new InvalidSettingException(
          "OIDC_CLI_CLIENT_SECRET_FILE needs an OIDC_CLI_CLIENT_ID that differs from"
              + " OIDC_CLIENT_ID, because anyone can read the CLI's secret");
    }
    return new OidcOptions(
        issuer,
        new OidcOptions.Client(id, secret(Setting.OIDC_CLIENT_SECRET_FILE, secret)),
        new OidcOptions.Client(cliId, secret(Setting.OIDC_CLI_CLIENT_SECRET_FILE, cliSecret)),
        authentication,
        Stream.of(("openid " + scopes).split("[, ]+")).distinct().toList(),
        audiences(List.of(id, cliId), audiences),
        claim);
  }

  private static void requireNone(SettingSource settings, List<Setting> unused, String needed) {
    for (Setting setting : unused) {
      if (settings.get(setting) != null) {
        throw new InvalidSettingException(setting + " needs " + needed);
      }
    }
  }

  private static Set<String> audiences(List<String> clients, String others) {
    Set<String> audiences = new HashSet<>(clients);
    Pattern.compile(",").splitAsStream(others).map(String::strip).forEach(audiences::add);
    audiences.remove("");
    return audiences;
  }

  private static @Nullable Supplier<String> secret(Setting setting, @Nullable Path file) {
    return file == null ? null : reloaded(setting, () -> Files.readString(file).strip());
  }

  private static <T> Supplier<T> reloaded(Setting setting, ReloadedFile.Reader<T> reader) {
    try {
      return ReloadedFile.of(setting.name(), reader);
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidSettingException(setting + " can't be used: " + e.getMessage());
    }
  }
}
