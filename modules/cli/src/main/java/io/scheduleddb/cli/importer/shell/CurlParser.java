package io.scheduleddb.cli.importer.shell;

import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.importer.entry.ImportedCall;
import io.scheduleddb.cli.importer.entry.Retries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Interprets the arguments of `curl`.
final class CurlParser extends ClientParser {
  /// Options without a value that affect only the output or the transport.
  private static final Set<String> IRRELEVANT =
      Set.of(
          "silent",
          "show-error",
          "no-progress-meter",
          "progress-bar",
          "verbose",
          "include",
          "compressed",
          "no-buffer",
          "http1.1",
          "disable",
          "no-keepalive");

  /// The failures that `--retry` considers transient.
  private static final List<String> TRANSIENT =
      List.of("timeout", "dns_error", "408", "429", "500", "502-504");

  /// Headers that options set, and that `--header` overrides.
  private final Map<String, String> defaults = new HashMap<>();

  private final List<String> data = new ArrayList<>();
  private String method = "";
  private boolean json;
  private boolean get;
  private boolean head;
  private boolean fails;
  private boolean globs = true;
  private Duration timeout = Duration.ZERO;
  private int retries;
  private Duration retryDelay = Duration.ZERO;
  private @Nullable Duration retryTime;
  private boolean retriesRefused;
  private boolean retriesAll;

  CurlParser() {
    super(
        "curl",
        "f=fail s=silent S=show-error g=globoff L=location I=head m=max-time X=request H=header"
            + " d=data u=user o=output A=user-agent e=referer b=cookie G=get k=insecure v=verbose"
            + " i=include w=write-out N=no-buffer q=disable #=progress-bar");
  }

  @Override
  boolean option(String name, Supplier<String> value) {
    switch (name) {
      case "location" -> notes.add(HttpCommand.REDIRECTS);
      case "fail", "fail-with-body" -> fails = true;
      case "globoff" -> globs = false;
      case "insecure" -> insecure = true;
      case "head" -> head = true;
      case "get" -> get = true;
      case "request" -> method = value.get();
      case "url" -> urls.add(value.get());
      case "max-time" -> timeout = seconds(value.get());
      case "connect-timeout" ->
          notes.add("--connect-timeout " + value.get() + " is not imported; timeout applies");
      case "retry" -> retries = count(value.get());
      case "retry-delay" -> retryDelay = seconds(value.get());
      case "retry-max-time" -> retryTime = seconds(value.get());
      case "retry-connrefused" -> retriesRefused = true;
      case "retry-all-errors" -> retriesAll = true;
      case "user" -> defaults.put("Authorization", ImportedCall.basicAuthorization(value.get()));
      case "oauth2-bearer" -> defaults.put("Authorization", "Bearer " + value.get().strip());
      case "user-agent" -> defaults.put("User-Agent", value.get().strip());
      case "referer" -> defaults.put("Referer", value.get().strip());
      default -> {
        return conditionalOption(name, value);
      }
    }
    return true;
  }

  /// Applies the options whose value may name a file. If it does, the command can't be converted.
  private boolean conditionalOption(String name, Supplier<String> value) {
    return switch (name) {
      case "header" -> addHeader(value.get());
      case "output" -> isNoFile(value.get());
      case "write-out" -> !value.get().contains("%output{");
      case "cookie" -> {
        String cookie = value.get().strip();
        yield cookie.contains("=") && defaults.put("Cookie", cookie) == null;
      }
      case "data-raw" -> data.add(value.get());
      case "data", "data-ascii", "data-binary", "json" -> {
        json |= name.equals("json");
        data.add(value.get());
        yield !data.getLast().startsWith("@");
      }
      case "data-urlencode" -> {
        String text = value.get();
        int equals = text.indexOf('=');
        String encoded = CallUrl.encode(text.substring(equals + 1)).replace("%20", "+");
        data.add(
            (equals > 0 ? text.substring(0, equals + 1) : "")
                + encoded.replace("*", "%2A").replace("%7E", "~"));
        yield equals >= 0 || !text.contains("@");
      }
      default -> IRRELEVANT.contains(name);
    };
  }

  @Override
  HttpCommand build() {
    if (globs && urls.stream().anyMatch(url -> url.matches(".*(\\{|(?<!//)\\[[^\\]]).*"))) {
      throw unsupported("with a URL pattern");
    }
    String content = String.join(json ? "" : "&", data);
    boolean posts = !data.isEmpty() && !get;
    if (posts) {
      defaults.put("Content-Type", json ? "application/json" : "application/x-www-form-urlencoded");
    }
    if (json) {
      defaults.put("Accept", "application/json");
    }
    defaults.forEach(headers::putIfAbsent);
    String implied = head ? "HEAD" : posts ? "POST" : "GET";
    ImportedCall call =
        new ImportedCall(
            method.isEmpty() ? implied : method,
            url(get ? content : ""),
            headers,
            posts ? content : "");
    return new HttpCommand(call, timeout, retries(), fails, notes);
  }

  private Retries retries() {
    List<String> on = new ArrayList<>(TRANSIENT);
    if (retriesAll) {
      on.addAll(fails ? Retries.ERRORS : Retries.NO_RESPONSE);
    } else if (retriesRefused) {
      on.add("connection_error");
    }
    boolean fixed = retryDelay.isPositive();
    return new Retries(
        retries + 1L,
        fixed ? retryDelay : Duration.ofSeconds(1),
        fixed ? retryDelay : Duration.ofMinutes(10),
        on.stream().distinct().toList(),
        retryTime != null && retryTime.isPositive() ? retryTime : null);
  }
}
