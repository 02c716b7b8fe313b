package io.scheduleddb.web.binding;

import io.scheduleddb.api.LenientJsonScanner;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.json.JsonInput;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The namespaces that a job's raw body names as its sender.
///
/// By default, the node wraps a payload in an *envelope*, a JSON object that identifies the job. A
/// raw body is sent without one, so its author could imitate the envelope of another namespace.
///
/// Receivers use different parsers, so this class reads the body as leniently as any of them might:
/// it tries each Unicode encoding, accepts lenient syntax, ignores the case of names and keeps
/// every duplicate.
///
/// @param namespaces the values of the top-level member "namespace"
/// @param imitatesEnvelope whether the body also has the envelope's distinctive members
record BodyClaim(Set<NamespaceName> namespaces, boolean imitatesEnvelope) {
  private static final BodyClaim NONE = new BodyClaim(Set.of(), false);
  private static final Set<String> ENVELOPE = Set.of("job_id", "scheduled_at", "data");

  /// Some parsers detect the encoding from the first bytes, whatever the content type says.
  private static final List<Charset> ENCODINGS =
      List.of(
          StandardCharsets.UTF_8,
          StandardCharsets.UTF_16BE,
          StandardCharsets.UTF_16LE,
          StandardCharsets.UTF_32BE,
          StandardCharsets.UTF_32LE);

  /// Returns the claim of a job's body. A job that sends an envelope makes no claim, because the
  /// node writes the envelope.
  static BodyClaim of(JobDraft draft) {
    String binary = draft.get(JobSchema.PAYLOAD_BASE64);
    if (binary != null) {
      return parse(Base64.getDecoder().decode(binary));
    }
    String payload = draft.get(JobSchema.PAYLOAD);
    boolean isRaw = draft.get(JobSchema.WEBHOOK_BODY) == Target.Body.RAW;
    return payload != null && isRaw ? ofRaw(payload) : NONE;
  }

  /// Returns the claim of a JSON payload that is sent as a raw body.
  static BodyClaim ofRaw(String payload) {
    // With a content type other than JSON, a string is sent without its quotes.
    String text = payload.startsWith("\"") ? unquoted(payload) : payload;
    return parse(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String unquoted(String json) {
    try (JsonInput in = new JsonInput(json)) {
      in.next();
      return in.text();
    }
  }

  private static BodyClaim parse(byte[] body) {
    Set<String> members = new HashSet<>();
    Set<String> values = new HashSet<>();
    for (Charset encoding : hasZeroByte(body) ? ENCODINGS : List.of(StandardCharsets.UTF_8)) {
      LenientJsonScanner.scan(
          new String(body, encoding),
          (name, value) -> {
            String member = name.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
            members.add(member);
            if (member.equals("namespace")) {
              values.add(value);
            }
          });
    }
    Set<NamespaceName> namespaces = new HashSet<>();
    values.stream().filter(NamespaceName::isValid).map(NamespaceName::new).forEach(namespaces::add);
    boolean imitates = members.containsAll(ENVELOPE);
    // An envelope from the default namespace has no `namespace` member, and receivers treat an
    // empty or null value as missing.
    if (imitates && (values.isEmpty() || values.contains(""))) {
      namespaces.add(NamespaceName.DEFAULT);
    }
    return new BodyClaim(namespaces, imitates);
  }

  /// Returns whether the body contains a zero byte, as JSON in UTF-16 or UTF-32 always does.
  private static boolean hasZeroByte(byte[] body) {
    for (byte each : body) {
      if (each == 0) {
        return true;
      }
    }
    return false;
  }
}
