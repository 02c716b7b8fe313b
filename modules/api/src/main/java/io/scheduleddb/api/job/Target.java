package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.secret.SecretText;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The HTTP request that a job makes. If there is no URL, each occurrence completes at its
/// scheduled time and is only recorded in the ledger.
///
/// @param url an absolute `http` or `https` URL with a host; empty if no call is made
/// @param headers sent unchanged and in order; names and values never contain CR, LF or NUL
/// @param payload JSON text, or base64 if `body` is [Body#BASE64]; null if there is none
/// @param timeout the limit for one attempt, from connecting to the end of the response; 1 ms to 1
///   h
/// @param proof how the receiver authenticates the call
public record Target(
    String url,
    String method,
    List<Header> headers,
    @Nullable String payload,
    Body body,
    Duration timeout,
    Proof proof) {

  /// Creates a target with no authentication settings.
  public Target(
      String url,
      String method,
      List<Header> headers,
      @Nullable String payload,
      Body body,
      Duration timeout) {
    this(url, method, headers, payload, body, timeout, Proof.NONE);
  }

  /// How the receiver authenticates a call.
  ///
  /// @param secret the name of the signing secret; null to use the default
  /// @param audience the audience of the OpenID Connect token to send; null to send no token
  /// @param oauth the credentials for an access token; null to use those of the queue, if any
  public record Proof(
      @Nullable String secret, @Nullable String audience, @Nullable OAuthClient oauth) {
    public static final Proof NONE = new Proof(null, null);

    /// Creates settings without OAuth credentials.
    public Proof(@Nullable String secret, @Nullable String audience) {
      this(secret, audience, null);
    }
  }

  /// A request header.
  public record Header(String name, String value) {
    /// The placeholder that is shown instead of a confidential value. It is never accepted as
    /// input.
    public static final String MASK = "********";

    /// A header is assumed to carry a credential if its name contains one of these strings.
    private static final List<String> SENSITIVE =
        List.of(
            "auth",
            "cookie",
            "token",
            "secret",
            "pass",
            "pwd",
            "key",
            "signature",
            "credential",
            "jwt",
            "session");

    /// Matches the start of a value that is a credential regardless of the header's name.
    private static final Pattern SCHEME = Pattern.compile("(?i)(bearer|basic) +\\S");

    /// Matches a part of a header value that only refers to a secret, and so contains no
    /// credential. The reference must first be replaced with `{}`. It may stand alone, or follow a
    /// scheme or a name, as in `Bearer {}` or `token={}`.
    private static final Pattern REFERENCE =
        Pattern.compile(" *([A-Za-z-]+ +)?([\\w.-]+=)?\"?\\{}\"? *");

    public Header {
      Invariant.check(isClean(name) && isClean(value), "control character in header", name);
    }

    /// Returns whether the value is likely to contain a credential. A reference to a stored secret
    /// doesn't count as a credential.
    public boolean isConfidential() {
      String lower = name.toLowerCase(Locale.ROOT);
      return (SENSITIVE.stream().anyMatch(lower::contains) || SCHEME.matcher(value).lookingAt())
          && !hasOnlyReferences();
    }

    private boolean hasOnlyReferences() {
      return SecretText.hasSecret(value)
          && Arrays.stream(SecretText.filled(value, _ -> "{}").split("[;,:]"))
              .allMatch(REFERENCE.asMatchPredicate());
    }

    private static boolean isClean(String text) {
      return text.indexOf('\r') < 0 && text.indexOf('\n') < 0 && text.indexOf(0) < 0;
    }
  }

  /// The format of the request body.
  public enum Body {
    /// The payload in an envelope with the job ID, scheduled time and attempt number.
    ENVELOPE,
    /// Only the payload.
    RAW,
    /// The raw bytes that the base64 payload encodes. This value exists only in memory. The API and
    /// the log represent it as `raw` together with the field `payload_base64`.
    BASE64
  }

  public Target {
    headers = List.copyOf(headers);
    Invariant.check(timeout.toMillis() >= 1, "timeout below one millisecond", timeout);
  }

  /// Returns whether the payload is base64 instead of JSON.
  public boolean isBinary() {
    return body == Body.BASE64;
  }

  /// Returns a copy with one more header.
  public Target with(Header header) {
    List<Header> more = Stream.concat(headers.stream(), Stream.of(header)).toList();
    return new Target(url, method, more, payload, body, timeout, proof);
  }

  /// Returns a copy with these OAuth credentials.
  public Target with(@Nullable OAuthClient oauth) {
    Proof other = new Proof(proof.secret, proof.audience, oauth);
    return new Target(url, method, headers, payload, body, timeout, other);
  }

  /// Returns whether the job makes a call.
  public boolean isCalled() {
    return !url.isEmpty();
  }
}
