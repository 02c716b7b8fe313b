package io.scheduleddb.server.config;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeRule;
import org.jspecify.annotations.Nullable;

/// Reads the default notification rules, which a job or queue can override.
final class NoticeSettings {
  private NoticeSettings() {}

  static JobNotices read(SettingSource settings) {
    String onFailure = url(settings, Setting.ON_FAILURE_URL);
    String onSuccess = url(settings, Setting.ON_SUCCESS_URL);
    int after = (int) settings.number(Setting.ON_FAILURE_AFTER, 1, 1, NoticeRule.MOST_FAILURES);
    if (onFailure == null && settings.get(Setting.ON_FAILURE_AFTER) != null) {
      throw new InvalidSettingException("ON_FAILURE_AFTER needs ON_FAILURE_URL");
    }
    return JobNotices.of(
        onFailure == null ? null : new NoticeRule(onFailure, after),
        onSuccess == null ? null : new NoticeRule(onSuccess));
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
