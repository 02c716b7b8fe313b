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

/// What a job does when it is due.
public sealed interface Target {
  /// Returns the job's data, or null if it has none.
  @Nullable String payload();

  /// Returns the limit for one call, from connecting to the end of the response: 1 ms to 1 h, or
  /// zero for a worker.
  Duration timeout();

  /// Returns the authentication settings. Their signing secret also signs the job's notifications.
  Proof proof();

  /// Returns the URL to call, or null if the job makes no call.
  default @Nullable String url() {
    return null;
  }

  /// Returns the request headers, which are empty if the job makes no call.
  default List<Header> headers() {
    return List.of();
  }

  /// Returns the limits of the job's leases, or null if its attempts never become leases.
  default @Nullable LeaseTerms lease() {
    return null;
  }

  /// Returns the longest time that one attempt can take, including its lease.
  default Duration attemptLimit() {
    LeaseTerms lease = lease();
    return lease == null ? timeout() : timeout().plus(lease.workTimeout());
  }

  /// Returns a copy without the payload and the headers.
  Target bare();

  /// Nothing is called. Each execution completes at its scheduled time and is only recorded in the
  /// history.
  record None(@Nullable String payload, Duration timeout, Proof proof) implements Target {
    public None {
      Invariant.check(timeout.toMillis() >= 1, "timeout below one millisecond", timeout);
    }

    @Override
    public None bare() {
      return new None(null, timeout, proof);
    }
  }

  /// A worker fetches each attempt from the job's queue.
  ///
  /// @param handler the name by which workers select the job
  /// @param payload JSON text, or null if there is none
  record Worker(String handler, @Nullable String payload, LeaseTerms lease) implements Target {
    @Override
    public Duration timeout() {
      return Duration.ZERO;
    }

    @Override
    public Proof proof() {
      return Proof.NONE;
    }

    @Override
    public Worker bare() {
      return new Worker(handler, null, lease);
    }
  }

  /// The HTTP request that a job makes.
  ///
  /// @param url an absolute `http` or `https` URL with a host
  /// @param headers sent unchanged and in order; names and values never contain CR, LF or NUL
  /// @param payload JSON text, or base64 if `body` is [Body#BASE64]; null if there is none
  /// @param lease the limits of the lease that a 202 response opens, or null if 202 is a success
  record Http(
      String url,
      String method,
      List<Header> headers,
      @Nullable String payload,
      Body body,
      Duration timeout,
      Proof proof,
      @Nullable LeaseTerms lease)
      implements Target {
    public Http {
      headers = List.copyOf(headers);
      Invariant.check(timeout.toMillis() >= 1, "timeout below one millisecond", timeout);
    }

    /// Creates a request whose response is its result.
    public Http(
        String url,
        String method,
        List<Header> headers,
        @Nullable String payload,
        Body body,
        Duration timeout,
        Proof proof) {
      this(url, method, headers, payload, body, timeout, proof, null);
    }

    /// Creates a request with no authentication settings.
    public Http(
        String url,
        String method,
        List<Header> headers,
        @Nullable String payload,
        Body body,
        Duration timeout) {
      this(url, method, headers, payload, body, timeout, Proof.NONE);
    }

    /// Returns whether the payload is base64 instead of JSON.
    public boolean isBinary() {
      return body == Body.BASE64;
    }

    /// Returns a copy with a different URL, headers and payload.
    public Http with(String url, List<Header> headers, @Nullable String payload) {
      return new Http(url, method, headers, payload, body, timeout, proof, lease);
    }

    /// Returns a copy with a different payload, which is JSON even if the current one is binary.
    public Http withJsonPayload(String json) {
      return new Http(
          url, method, headers, json, isBinary() ? Body.RAW : body, timeout, proof, lease);
    }

    /// Returns a copy with one more header.
    public Http with(Header header) {
      return with(url, Stream.concat(headers.stream(), Stream.of(header)).toList(), payload);
    }

    /// Returns a copy with these OAuth credentials.
    public Http with(@Nullable OAuthClient oauth) {
      Proof other = new Proof(proof.secret, proof.audience, oauth);
      return new Http(url, method, headers, payload, body, timeout, other, lease);
    }

    @Override
    public Http bare() {
      return with(url, List.of(), null);
    }
  }

  /// How the receiver authenticates a call.
  ///
  /// @param secret the name of the signing secret; null to use the default
  /// @param audience the audience of the OpenID Connect token to send; null to send no token
  /// @param oauth the credentials for an access token; null to use those of the queue, if any
  record Proof(@Nullable String secret, @Nullable String audience, @Nullable OAuthClient oauth) {
    public static final Proof NONE = new Proof(null, null);

    /// Creates settings without OAuth credentials.
    public Proof(@Nullable String secret, @Nullable String audience) {
      this(secret, audience, null);
    }
  }

  /// A request header.
  record Header(String name, String value) {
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

  /// What ends an attempt of an [Http] target.
  enum Completion {
    /// The response.
    RESPONSE,
    /// After a 202 response, a later report from the receiver. Any other response ends the attempt.
    CALLBACK
  }

  /// The format of the request body.
  enum Body {
    /// The payload in an envelope with the job ID, scheduled time and attempt number.
    ENVELOPE,
    /// Only the payload.
    RAW,
    /// The raw bytes that the base64 payload encodes. This value exists only in memory. The API and
    /// the log represent it as `raw` together with the field `payload_base64`.
    BASE64
  }
}
