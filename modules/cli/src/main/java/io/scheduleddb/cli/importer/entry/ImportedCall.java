package io.scheduleddb.cli.importer.entry;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An HTTP request that a job can make. The constructor throws [CliException] for any other.
///
/// @param body the exact body; may be empty
public record ImportedCall(String method, CallUrl url, Map<String, String> headers, String body) {
  private static final List<String> METHODS =
      List.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD");

  /// Headers that describe the connection or the framing, which the server takes care of.
  private static final List<String> MANAGED =
      List.of("Content-Length", "Connection", "Keep-Alive", "Expect");

  private static final Pattern RESERVED =
      Pattern.compile(
          "host|transfer-encoding|upgrade|te|trailer|idempotency-key|trace(parent|state)"
              + "|(proxy|webhook|scheduled)-.*",
          Pattern.CASE_INSENSITIVE);

  private static final int MAX_HEADERS = 64;
  private static final int MAX_HEADER_LENGTH = 4_096;
  private static final int MAX_BODY_BYTES = 256 << 10;

  public ImportedCall {
    if (!METHODS.contains(method)) {
      throw CliException.badData("a job can't use the method \"" + method + "\"");
    }
    Map<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    all.putAll(headers);
    MANAGED.forEach(all::remove);
    if (!url.credentials().isEmpty()) {
      all.putIfAbsent("Authorization", basicAuthorization(url.credentials()));
    }
    all.forEach(ImportedCall::checkHeader);
    if (all.size() > MAX_HEADERS) {
      throw CliException.badData("a job can't send more than " + MAX_HEADERS + " headers");
    }
    if (body.getBytes(StandardCharsets.UTF_8).length > MAX_BODY_BYTES) {
      throw CliException.badData("a job can't send more than " + MAX_BODY_BYTES + " bytes");
    }
    if (!body.isEmpty() && (method.equals("GET") || method.equals("HEAD"))) {
      throw CliException.badData("a job can't send a body with " + method);
    }
    headers = Collections.unmodifiableMap(all);
  }

  /// Returns the `Authorization` value for `user:password`.
  public static String basicAuthorization(String user) {
    String both = user.contains(":") ? user : user + ":";
    return "Basic " + Base64.getEncoder().encodeToString(both.getBytes(StandardCharsets.UTF_8));
  }

  private static void checkHeader(String name, String value) {
    if (!name.matches("[\\w!#$%&'*+.^`|~-]{1,128}") || RESERVED.matcher(name).matches()) {
      throw CliException.badData("a job can't set the header \"" + name + "\"");
    }
    if (value.contains("{secret:")) {
      throw CliException.badData("the server would insert a secret into the header " + name);
    }
    // The server sends other characters in ISO 8859-1, unlike the original programs.
    if (value.length() > MAX_HEADER_LENGTH
        || !value.matches("[\\t -~]*")
        || value.equals("********")) {
      throw CliException.badData(
          "the header %s must be at most %d printable ASCII characters, and not masked"
              .formatted(name, MAX_HEADER_LENGTH));
    }
  }

  public ImportedCall withUrl(CallUrl other) {
    return new ImportedCall(method, other, headers, body);
  }

  /// Returns the job fields that make this request.
  JsonObject fields() {
    JsonObjectBuilder job = JsonDocuments.JSON.createObjectBuilder();
    job.add("webhook_url", url.toString()).add("webhook_method", method);
    if (!headers.isEmpty()) {
      job.add("webhook_headers", JsonDocuments.JSON.createObjectBuilder(headers));
    }
    // Without `webhook_body: raw`, a job with one of these methods would send the envelope even if
    // it has no payload.
    if (!body.isEmpty() || List.of("POST", "PUT", "PATCH").contains(method)) {
      job.add("webhook_body", "raw");
    }
    if (!body.isEmpty()) {
      JsonValue payload = readablePayload();
      if (payload != null) {
        job.add("payload", payload);
      } else {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        job.add("payload_base64", Base64.getEncoder().encodeToString(bytes));
      }
    }
    return job.build();
  }

  /// Returns a payload that the server sends as exactly the bytes of the body, or null.
  private @Nullable JsonValue readablePayload() {
    String type = headers.getOrDefault("Content-Type", "").toLowerCase(Locale.ROOT);
    // Escaping can make a payload six times as long as the body.
    if (type.isEmpty() || body.length() > MAX_BODY_BYTES / 8) {
      return null;
    }
    if (!type.contains("json")) {
      return JsonDocuments.JSON.createValue(body);
    }
    try {
      JsonValue value = JsonDocuments.read(body, "the body");
      boolean compact = JsonDocuments.compact(value).equals(body) && !body.contains("\\");
      return compact && value instanceof JsonStructure ? value : null;
    } catch (CliException e) {
      return null;
    }
  }
}
