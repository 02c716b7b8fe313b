package io.scheduleddb.server.config;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.job.HeaderCheck;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeDestination;
import io.scheduleddb.api.job.NoticeFormat;
import io.scheduleddb.api.job.NoticeOptionsCheck;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.job.Target.Header;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the default notification rules, which a namespace, queue or job can override.
final class NoticeSettings {
  private NoticeSettings() {}

  static JobNotices read(SettingSource settings) {
    return JobNotices.of(onFailure(settings), onSuccess(settings));
  }

  private static @Nullable NoticeRule onFailure(SettingSource settings) {
    String url = url(settings, Setting.ON_FAILURE_URL);
    int after = (int) settings.number(Setting.ON_FAILURE_AFTER, 1, 1, NoticeRule.MOST_FAILURES);
    NoticeFormat format = format(settings, Setting.ON_FAILURE_FORMAT, _ -> true);
    String key = settings.get(Setting.ON_FAILURE_ROUTING_KEY);
    check(Setting.ON_FAILURE_ROUTING_KEY.name(), () -> NoticeOptionsCheck.routingKey(key, format));
    List<Header> headers = headers(settings, Setting.ON_FAILURE_HEADERS);
    if (url == null) {
      requireUnset(
          settings,
          Setting.ON_FAILURE_URL,
          Setting.ON_FAILURE_AFTER,
          Setting.ON_FAILURE_FORMAT,
          Setting.ON_FAILURE_HEADERS,
          Setting.ON_FAILURE_ROUTING_KEY);
      return null;
    }
    return new NoticeRule(after, new NoticeDestination(url, format, headers, key));
  }

  private static @Nullable NoticeRule onSuccess(SettingSource settings) {
    String url = url(settings, Setting.ON_SUCCESS_URL);
    NoticeFormat format = format(settings, Setting.ON_SUCCESS_FORMAT, each -> !each.opensAlerts());
    List<Header> headers = headers(settings, Setting.ON_SUCCESS_HEADERS);
    if (url == null) {
      requireUnset(
          settings, Setting.ON_SUCCESS_URL, Setting.ON_SUCCESS_FORMAT, Setting.ON_SUCCESS_HEADERS);
      return null;
    }
    return new NoticeRule(1, new NoticeDestination(url, format, headers, null));
  }

  private static void requireUnset(SettingSource settings, Setting url, Setting... options) {
    for (Setting option : options) {
      if (settings.get(option) != null) {
        throw new InvalidSettingException(option + " needs " + url);
      }
    }
  }

  private static NoticeFormat format(
      SettingSource settings, Setting setting, Predicate<NoticeFormat> allowed) {
    String value =
        Objects.requireNonNullElse(settings.get(setting), NoticeFormat.CLOUDEVENTS.text());
    List<NoticeFormat> formats = Stream.of(NoticeFormat.values()).filter(allowed).toList();
    return formats.stream()
        .filter(each -> each.text().equalsIgnoreCase(value.replace('-', '_')))
        .findFirst()
        .orElseThrow(() ->
            InvalidSettingException.of(
                setting, value, "one of " + formats.stream().map(NoticeFormat::text).toList()));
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
      check(subject, () -> NoticeOptionsCheck.headerName(name));
      check(subject, () -> HeaderCheck.value(value));
      if (headers.stream().anyMatch(each -> each.name().equalsIgnoreCase(name))) {
        throw new InvalidSettingException(subject + " appears twice");
      }
      headers.add(new Header(name, value));
    });
    check(setting.name(), () -> NoticeOptionsCheck.headerSize(headers));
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
    if (value != null) {
      try {
        HttpUrl.of(value);
      } catch (IllegalArgumentException e) {
        throw InvalidSettingException.ofSecret(setting, "an http or https URL");
      }
    }
    return value;
  }
}
