package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.secret.SecretMask;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Masks the credentials of a call that aren't stored secrets, in case the receiver echoes them:
/// confidential header values and the OpenID Connect token. Callers who may not see these can still
/// read the history.
final class CredentialMask {
  /// Shorter values, such as `true`, occur in responses by chance.
  private static final int MIN_LENGTH = 6;

  /// A JSON Web Token, which the end of the excerpt may have truncated. The node that makes the
  /// call issues the token, so only its form is known here.
  private static final Pattern TOKEN = Pattern.compile("eyJ[\\w-]*+(\\.[\\w-]*+){1,2}");

  private static final Pattern SCHEME = Pattern.compile("^[A-Za-z]+ +");

  private CredentialMask() {}

  /// Returns whether the call has such credentials.
  static boolean applies(Target target) {
    return target.proof().audience() != null
        || target.headers().stream().anyMatch(Target.Header::isConfidential);
  }

  /// Returns `text` with `***` in place of each credential of `target`.
  static String hide(String text, Target target) {
    List<String> credentials = new ArrayList<>();
    for (Target.Header header : target.headers()) {
      if (header.isConfidential()) {
        // A receiver may echo only the token after the scheme, or the value of one cookie.
        for (String part : SCHEME.matcher(header.value()).replaceFirst("").split(" *; *")) {
          credentials.add(part);
          credentials.add(part.substring(part.indexOf('=') + 1));
        }
      }
    }
    String hidden =
        SecretMask.hide(
            text,
            credentials.stream().filter(each -> each.length() >= MIN_LENGTH).distinct().toList());
    return target.proof().audience() == null ? hidden : TOKEN.matcher(hidden).replaceAll("***");
  }
}
