package io.scheduleddb.server.config;

import org.jspecify.annotations.Nullable;

/// Aborts startup because a setting is invalid or can't be satisfied. The message names the
/// setting, its value and the allowed values.
public final class InvalidSettingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final @Nullable Setting setting;

  public InvalidSettingException(String message) {
    this(null, message);
  }

  private InvalidSettingException(@Nullable Setting setting, String message) {
    super(message, null, false, false);
    this.setting = setting;
  }

  /// Creates an exception that omits the value.
  static InvalidSettingException ofSecret(Setting setting, String allowed) {
    return new InvalidSettingException(
        setting,
        "%s (%s) must be %s; its value isn't shown".formatted(setting, setting.flag(), allowed));
  }

  static InvalidSettingException of(Setting setting, String value, String allowed) {
    return new InvalidSettingException(
        setting, "%s (%s): \"%s\" must be %s".formatted(setting, setting.flag(), value, allowed));
  }

  /// Returns the invalid setting, or null if the error isn't tied to a known setting.
  @Nullable Setting setting() {
    return setting;
  }
}
