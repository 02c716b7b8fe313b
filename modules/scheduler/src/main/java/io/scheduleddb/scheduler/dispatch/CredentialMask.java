package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.LeaseTokenMask;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.secret.SecretMask;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Masks confidential header values, the OpenID Connect token and the lease token, in case the
/// receiver echoes them. Users who may not see these credentials can still read the response in the
/// history. Stored secrets are masked separately.
final class CredentialMask {
  /// Shorter values, such as `true`, aren't masked, because they occur in responses by chance.
  private static final int MIN_LENGTH = 6;

  /// Matches a JSON Web Token, even one that is cut off at the end of the response excerpt. The
  /// token is issued by the node that makes the call, so this class knows its format but not its
  /// value.
  private static final Pattern TOKEN = Pattern.compile("eyJ[\\w-]*+(\\.[\\w-]*+){1,2}");

  private static final Pattern SCHEME = Pattern.compile("^[A-Za-z]+ +");

  private CredentialMask() {}

  /// Returns whether the call has a confidential header or a token.
  static boolean applies(Target.Http target) {
    return target.proof().audience() != null
        || target.lease() != null
        || target.headers().stream().anyMatch(Target.Header::isConfidential);
  }

  /// Returns `text` with `***` in place of each credential of `target`.
  static String hide(String text, Target.Http target) {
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
            target.lease() == null ? text : LeaseTokenMask.mask(text),
            credentials.stream().filter(each -> each.length() >= MIN_LENGTH).distinct().toList());
    return target.proof().audience() == null ? hidden : TOKEN.matcher(hidden).replaceAll("***");
  }
}
