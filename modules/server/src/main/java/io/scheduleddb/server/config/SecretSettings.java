package io.scheduleddb.server.config;

import io.scheduleddb.api.ResourceName;
import io.scheduleddb.api.access.TokenAudiences;
import io.scheduleddb.server.credentials.SecretKeyFile;
import io.scheduleddb.server.credentials.SecretKeys;
import io.scheduleddb.server.credentials.SigningKeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The keys that encrypt secrets and sign calls.
///
/// @param signing the name of the default signing secret, or null
/// @param keys the keys that sign calls and tokens
/// @param audiences the audiences of tokens that are reserved for some namespaces
public record SecretSettings(
    SecretKeys cipher,
    @Nullable String signing,
    Supplier<List<SigningKeyFile.Pair>> keys,
    TokenAudiences audiences) {

  /// @throws InvalidSettingException if a setting is invalid or a key file can't be used
  static SecretSettings read(SettingSource settings) {
    Path secrets = settings.file(Setting.SECRETS_KEY_FILE);
    String signing = settings.get(Setting.SIGNING_SECRET);
    if (signing != null && !ResourceName.isValid(signing)) {
      throw InvalidSettingException.of(
          Setting.SIGNING_SECRET, signing, "the name of a secret: " + ResourceName.PATTERN);
    }
    if (signing != null && secrets == null) {
      throw new InvalidSettingException("SIGNING_SECRET needs SECRETS_KEY_FILE");
    }
    return new SecretSettings(
        secrets == null ? SecretKeys.NONE : cipher(secrets),
        signing,
        keys(settings.file(Setting.SIGNING_KEY_FILE)),
        audiences(settings.get(Setting.TOKEN_AUDIENCES)));
  }

  private static SecretKeys cipher(Path file) {
    try {
      return SecretKeyFile.in(file);
    } catch (IOException | IllegalArgumentException e) {
      throw InvalidSettingException.of(
          Setting.SECRETS_KEY_FILE, file.toString(), SecretKeyFile.SHAPE);
    }
  }

  private static Supplier<List<SigningKeyFile.Pair>> keys(@Nullable Path file) {
    try {
      return file == null ? List::of : SigningKeyFile.in(file);
    } catch (IOException | IllegalArgumentException e) {
      throw InvalidSettingException.of(
          Setting.SIGNING_KEY_FILE, String.valueOf(file), SigningKeyFile.SHAPE);
    }
  }

  private static TokenAudiences audiences(@Nullable String text) {
    try {
      return text == null ? TokenAudiences.NONE : TokenAudiences.parse(text);
    } catch (IllegalArgumentException e) {
      throw InvalidSettingException.of(
          Setting.TOKEN_AUDIENCES,
          String.valueOf(text),
          "pairs of NAMESPACE=AUDIENCE, separated by commas; either side can be a single *");
    }
  }
}
