package io.scheduleddb.server.config;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.job.HeaderCheck;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.NotificationOptionsCheck;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Target.Header;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the default notification rules, which a namespace, queue or job can override.
final class NotificationSettings {
  private static final Pattern USER_INFO = Pattern.compile("\\w+://[^/?]*@");

  private NotificationSettings() {}

  static JobNotifications read(SettingSource settings) {
    return JobNotifications.of(onFailure(settings), onSuccess(settings));
  }

  private static @Nullable NotificationRule onFailure(SettingSource settings) {
    String url = url(settings, Setting.ON_FAILURE_URL);
    int after =
        (int) settings.number(Setting.ON_FAILURE_AFTER, 1, 1, NotificationRule.MOST_FAILURES);
    NotificationFormat format = format(settings, Setting.ON_FAILURE_FORMAT, _ -> true);
    String key = settings.get(Setting.ON_FAILURE_ROUTING_KEY);
    check(
        Setting.ON_FAILURE_ROUTING_KEY.name(),
        () -> NotificationOptionsCheck.routingKey(key, format));
    List<Header> headers = headers(settings, Setting.ON_FAILURE_HEADERS);
    boolean includeOutput =
        settings.choice(Setting.ON_FAILURE_INCLUDE_OUTPUT, Truth.FALSE, Truth.class) == Truth.TRUE;
    Duration overdueAfter = overdueAfter(settings);
    if (url == null) {
      requireUnset(
          settings,
          Setting.ON_FAILURE_URL,
          Setting.ON_FAILURE_AFTER,
          Setting.ON_FAILURE_FORMAT,
          Setting.ON_FAILURE_HEADERS,
          Setting.ON_FAILURE_ROUTING_KEY,
          Setting.ON_FAILURE_INCLUDE_OUTPUT);
      return overdueAfter == null
          ? null
          : new NotificationRule(NotificationRule.INHERITED, null, overdueAfter);
    }
    return new NotificationRule(
        after, new NotificationDestination(url, format, headers, key, includeOutput), overdueAfter);
  }

  private static @Nullable Duration overdueAfter(SettingSource settings) {
    String value = settings.get(Setting.ON_FAILURE_OVERDUE_AFTER);
    Duration limit = value == null ? null : NotificationRule.parseOverdueAfter(value);
    if (value != null && limit == null) {
      throw InvalidSettingException.of(
          Setting.ON_FAILURE_OVERDUE_AFTER, value, NotificationRule.OVERDUE_AFTER_SHAPE);
    }
    return limit;
  }

  private static @Nullable NotificationRule onSuccess(SettingSource settings) {
    String url = url(settings, Setting.ON_SUCCESS_URL);
    NotificationFormat format =
        format(settings, Setting.ON_SUCCESS_FORMAT, each -> !each.opensAlerts());
    List<Header> headers = headers(settings, Setting.ON_SUCCESS_HEADERS);
    if (url == null) {
      requireUnset(
          settings, Setting.ON_SUCCESS_URL, Setting.ON_SUCCESS_FORMAT, Setting.ON_SUCCESS_HEADERS);
      return null;
    }
    return new NotificationRule(1, new NotificationDestination(url, format, headers, null));
  }

  private static void requireUnset(SettingSource settings, Setting url, Setting... options) {
    for (Setting option : options) {
      if (settings.get(option) != null) {
        throw new InvalidSettingException(option + " needs " + url);
      }
    }
  }

  private static NotificationFormat format(
      SettingSource settings, Setting setting, Predicate<NotificationFormat> allowed) {
    String value =
        Objects.requireNonNullElse(settings.get(setting), NotificationFormat.CLOUDEVENTS.text());
    List<NotificationFormat> formats =
        Stream.of(NotificationFormat.values()).filter(allowed).toList();
    return formats.stream()
        .filter(each -> each.text().equalsIgnoreCase(value.replace('-', '_')))
        .findFirst()
        .orElseThrow(() ->
            InvalidSettingException.of(
                setting,
                value,
                "one of " + formats.stream().map(NotificationFormat::text).toList()));
  }

  private static List<Header> headers(SettingSource settings, Setting setting) {
    String text = settings.get(setting);
    Map<String, String> values = text == null ? Map.of() : BaggageParser.read(text);
    if (values == null) {
      throw InvalidSettingException.ofSecret(setting, BaggageParser.SHAPE);
    }
    List<Header> headers = new ArrayList<>();
    values.forEach((name, value) -> {
      String subject = "the header " + name + " in " + setting;
      check(subject, () -> NotificationOptionsCheck.headerName(name));
      check(subject, () -> HeaderCheck.value(value));
      if (headers.stream().anyMatch(each -> each.name().equalsIgnoreCase(name))) {
        throw new InvalidSettingException(subject + " appears twice");
      }
      headers.add(new Header(name, value));
    });
    check(setting.name(), () -> NotificationOptionsCheck.headerSize(headers));
    return headers;
  }

  private static void check(String subject, Runnable check) {
    try {
      check.run();
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException(subject + " " + e.getMessage());
    }
  }

  private static @Nullable String url(SettingSource settings, Setting setting) {
    String value = settings.get(setting);
    if (value == null) {
      return null;
    }
    try {
      HttpUrl.of(value);
    } catch (IllegalArgumentException e) {
      throw InvalidSettingException.ofSecret(setting, "an http or https URL");
    }
    // A call would drop these parts.
    if (value.contains("#")) {
      throw InvalidSettingException.ofSecret(
          setting, "a URL without a comment or a fragment, with %23 for each # that is part of it");
    }
    if (USER_INFO.matcher(value).lookingAt()) {
      throw InvalidSettingException.ofSecret(
          setting, "a URL without a user name or password, which belong in a header");
    }
    return value;
  }
}
