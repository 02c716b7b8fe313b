package io.scheduleddb.server.config;

import io.scheduleddb.api.proxy.EgressProxies;
import io.scheduleddb.delivery.egress.EgressRules;
import io.scheduleddb.server.credentials.EgressTls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Which receivers jobs may call, and how.
///
/// @param tls the trusted CAs and client certificates, or null for the platform's defaults
public record EgressSettings(EgressRules rules, EgressProxies proxies, @Nullable SSLContext tls) {
  private static final String ENVIRONMENT = "environment";

  /// @throws InvalidSettingException if a setting is invalid
  static EgressSettings read(SettingSource settings) {
    EgressRules.Preset preset =
        settings.choice(Setting.EGRESS_PRESET, EgressRules.Preset.OPEN, EgressRules.Preset.class);
    EgressRules rules =
        EgressRules.of(
            preset, list(settings, Setting.EGRESS_ALLOW), list(settings, Setting.EGRESS_DENY));
    return new EgressSettings(rules, proxies(settings, Setting.EGRESS_PROXY), tls(settings));
  }

  /// Returns a warning for each ignored entry of `NO_PROXY`.
  List<String> warnings() {
    return proxies.ignoredEntries().stream()
        .map(entry ->
            "NO_PROXY: \""
                + entry
                + "\" is ignored, because it isn't a host, a domain or an address range")
        .toList();
  }

  private static String list(SettingSource settings, Setting setting) {
    String value = settings.get(setting);
    String list = value == null ? "" : value;
    try {
      EgressRules.of(EgressRules.Preset.OPEN, list, "");
      return list;
    } catch (IllegalArgumentException e) {
      throw InvalidSettingException.of(
          setting, String.valueOf(e.getMessage()), EgressRules.shape());
    }
  }

  /// Reads a setting that names a proxy.
  static EgressProxies proxies(SettingSource settings, Setting setting) {
    String value = settings.get(setting);
    if (value == null) {
      return EgressProxies.NONE;
    }
    if (value.equalsIgnoreCase(ENVIRONMENT)) {
      try {
        return EgressProxies.of(settings.environment());
      } catch (IllegalArgumentException e) {
        throw new InvalidSettingException(setting + "=environment: " + e.getMessage());
      }
    }
    try {
      return EgressProxies.of(value);
    } catch (IllegalArgumentException e) {
      // Omit the value, which may contain a password.
      throw new InvalidSettingException(
          "%s is invalid: %s. It must be environment, or a URL such as http://user:password@proxy:3128"
              .formatted(setting, e.getMessage()));
    }
  }

  private static @Nullable SSLContext tls(SettingSource settings) {
    Path authorities = settings.file(Setting.EGRESS_CA_FILE);
    String certificates = settings.get(Setting.EGRESS_CLIENT_CERTS);
    if (authorities == null && certificates == null) {
      return null;
    }
    try {
      return EgressTls.of(authorities, folders(certificates == null ? "" : certificates));
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidSettingException(
          "EGRESS_CA_FILE or EGRESS_CLIENT_CERTS can't be used: " + e.getMessage());
    }
  }

  /// Returns the certificate directories by host, in the given order.
  private static Map<String, Path> folders(String list) {
    Map<String, Path> folders = new LinkedHashMap<>();
    for (String each : list.split(",", -1)) {
      String text = each.strip();
      int equals = text.indexOf('=');
      if (!text.isEmpty()) {
        if (equals < 1 || equals == text.length() - 1) {
          throw InvalidSettingException.of(
              Setting.EGRESS_CLIENT_CERTS,
              text,
              "host=folder, such as billing.example.com=/etc/certs/billing");
        }
        folders.put(text.substring(0, equals).strip(), Path.of(text.substring(equals + 1).strip()));
      }
    }
    return folders;
  }
}
