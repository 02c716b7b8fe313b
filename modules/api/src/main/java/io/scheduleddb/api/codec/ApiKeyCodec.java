package io.scheduleddb.api.codec;

import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Encodes an API key for the log and the store, as the `ApiKey` message of `log.proto`.
public final class ApiKeyCodec {
  private ApiKeyCodec() {}

  public static byte[] toBytes(ApiKey key) {
    ProtoWriter out = new ProtoWriter();
    write(out, key);
    return out.toBytes();
  }

  public static ApiKey read(byte[] bytes) {
    return read(new ProtoReader(bytes));
  }

  public static void write(ProtoWriter out, ApiKey key) {
    out.text(1, key.id());
    out.text(2, key.name());
    out.number(3, key.scopes().stream().mapToInt(ApiKeyCodec::bit).sum());
    key.binding().queues().forEach(queue -> out.maybeText(4, queue));
    key.binding()
        .labels()
        .forEach((name, text) -> out.message(5, new NamedText(name, text), NamedText::write));
    key.secrets().forEach(secret -> out.message(6, secret, ApiKeyCodec::write));
    out.time(7, key.createdAt());
    out.maybeTime(8, key.expiresAt());
    out.maybeTime(9, key.lastUsedAt());
    key.binding().namespaces().forEach(namespace -> out.maybeText(10, namespace));
  }

  /// Writes which jobs a key covers within a namespace.
  public static void writeBinding(ProtoWriter out, KeyBinding binding) {
    binding.queues().forEach(queue -> out.maybeText(1, queue));
    binding
        .labels()
        .forEach((name, text) -> out.message(2, new NamedText(name, text), NamedText::write));
  }

  public static KeyBinding readBinding(ProtoReader message) {
    ProtoFields in = message.fields();
    TreeMap<String, String> labels = new TreeMap<>();
    in.messages(2, NamedText::read).forEach(label -> labels.put(label.name(), label.text()));
    return new KeyBinding(new TreeSet<>(in.all(1, ProtoReader::text)), labels, new TreeSet<>());
  }

  /// Returns the bit that encodes a scope. The values are explicit, because the order of the enum
  /// constants may change.
  private static int bit(Scope scope) {
    return switch (scope) {
      case READ -> 1;
      case WRITE -> 2;
      case TRIGGER -> 4;
      case ADMIN -> 8;
      case WORK -> 16;
    };
  }

  public static void write(ProtoWriter out, KeySecret secret) {
    out.text(1, secret.salt());
    out.text(2, secret.hash());
    out.maybeTime(3, secret.until());
  }

  public static ApiKey read(ProtoReader in) {
    String id = "";
    String name = "";
    Set<Scope> scopes = EnumSet.noneOf(Scope.class);
    TreeSet<String> queues = new TreeSet<>();
    TreeMap<String, String> labels = new TreeMap<>();
    TreeSet<String> namespaces = new TreeSet<>();
    List<KeySecret> secrets = new ArrayList<>();
    Instant createdAt = Instant.EPOCH;
    @Nullable Instant expiresAt = null;
    @Nullable Instant lastUsedAt = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> name = in.text();
        case 3 -> scopes = scopes(in.small());
        case 4 -> queues.add(in.text());
        case 5 -> {
          NamedText label = in.message(NamedText::read);
          labels.put(label.name(), label.text());
        }
        case 6 -> secrets.add(in.message(ApiKeyCodec::readSecret));
        case 7 -> createdAt = in.time();
        case 8 -> expiresAt = in.time();
        case 9 -> lastUsedAt = in.time();
        case 10 -> namespaces.add(in.text());
        default -> in.skip();
      }
    }
    KeyBinding binding = new KeyBinding(queues, labels, namespaces);
    return new ApiKey(id, name, scopes, binding, secrets, createdAt, expiresAt, lastUsedAt);
  }

  private static Set<Scope> scopes(int bits) {
    Set<Scope> scopes = EnumSet.noneOf(Scope.class);
    for (Scope scope : Scope.values()) {
      if ((bits & bit(scope)) != 0) {
        scopes.add(scope);
      }
    }
    return scopes;
  }

  public static KeySecret readSecret(ProtoReader in) {
    String salt = "";
    String hash = "";
    @Nullable Instant until = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> salt = in.text();
        case 2 -> hash = in.text();
        case 3 -> until = in.time();
        default -> in.skip();
      }
    }
    return new KeySecret(salt, hash, until);
  }
}
