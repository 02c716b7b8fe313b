package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.json.JsonInput;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;

/// The sender that a raw body claims to have, to a receiver that reads it as an envelope.
///
/// Receivers' parsers differ, so this one takes the broadest reading: it ignores the case of names,
/// keeps every duplicate, and uses what it has read before a syntax error.
///
/// @param namespaces the values of the top-level member `namespace`
/// @param imitatesEnvelope whether the body also has the envelope's distinctive members
record BodyClaim(Set<NamespaceName> namespaces, boolean imitatesEnvelope) {
  private static final BodyClaim NONE = new BodyClaim(Set.of(), false);
  private static final Set<String> ENVELOPE = Set.of("job_id", "scheduled_at", "data");

  /// Nesting must not hide a later member. The payload's size limit bounds the depth.
  private static final JsonParserFactory PARSERS =
      Json.createParserFactory(Map.of("org.eclipse.parsson.maxDepth", Integer.MAX_VALUE));

  /// Returns the claim of a job's body. An envelope makes none, because the node writes it.
  static BodyClaim of(JobDraft draft) {
    String binary = draft.get(JobSchema.PAYLOAD_BASE64);
    if (binary != null) {
      return parse(new String(Base64.getDecoder().decode(binary), StandardCharsets.UTF_8));
    }
    String payload = draft.get(JobSchema.PAYLOAD);
    if (payload == null || draft.get(JobSchema.WEBHOOK_BODY) != Target.Body.RAW) {
      return NONE;
    }
    // With a content type other than JSON, a string is sent without its quotes.
    return parse(payload.startsWith("\"") ? unquoted(payload) : payload);
  }

  private static String unquoted(String json) {
    try (JsonInput in = new JsonInput(json)) {
      in.next();
      return in.text();
    }
  }

  private static BodyClaim parse(String body) {
    String json = (body.startsWith("\uFEFF") ? body.substring(1) : body).stripLeading();
    if (!json.startsWith("{")) {
      return NONE;
    }
    Set<String> members = new HashSet<>();
    Set<NamespaceName> namespaces = new HashSet<>();
    try (JsonParser parser = PARSERS.createParser(new StringReader(json))) {
      String member = "";
      int depth = 0;
      do {
        switch (parser.next()) {
          case START_OBJECT, START_ARRAY -> depth++;
          case END_OBJECT, END_ARRAY -> depth--;
          case KEY_NAME -> {
            if (depth == 1) {
              member = parser.getString().toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
              members.add(member);
            }
          }
          case VALUE_STRING -> {
            if (depth == 1
                && member.equals("namespace")
                && NamespaceName.isValid(parser.getString())) {
              namespaces.add(new NamespaceName(parser.getString()));
            }
          }
          default -> {}
        }
      } while (depth > 0);
    } catch (JsonException | NoSuchElementException e) {
      // The members before the error count.
    }
    boolean imitates = members.containsAll(ENVELOPE);
    // The envelope of the default namespace has no such member.
    return new BodyClaim(
        imitates && !members.contains("namespace") ? Set.of(NamespaceName.DEFAULT) : namespaces,
        imitates);
  }
}
