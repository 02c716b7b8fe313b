package io.scheduleddb.server.zones;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.Externalizable;
import java.io.IOException;
import java.io.ObjectInput;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutput;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Converts the rules of a zone to and from the bytes that `tzdb.dat` stores.
///
/// Those bytes are what the JDK's serialization proxy for [ZoneRules] writes in `writeExternal`.
/// This class obtains that proxy and lets it do the encoding. Bytes from a file are passed only to
/// the proxy, which reads nothing but numbers. They are never passed to an [ObjectInputStream].
final class ZoneRulesCodec {
  /// Overrides the JVM-wide deserialization filter. Helidon sets that filter to reject all classes
  /// when it starts.
  private static final ObjectInputFilter ONLY_ZONE_RULES =
      ObjectInputFilter.Config.createFilter("java.time.zone.*;!*");

  private ZoneRulesCodec() {}

  static byte[] encode(ZoneRules rules) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    proxyOf(rules).writeExternal(new Output(bytes));
    return bytes.toByteArray();
  }

  /// @throws IOException if the bytes aren't the rules of a zone
  static ZoneRules decode(byte[] encoded) throws IOException {
    try {
      Externalizable proxy = proxyOf(ZoneOffset.UTC.getRules());
      proxy.readExternal(new Input(encoded));
      // The proxy returns the rules that it has read only when it is deserialized, so serialize it
      // and read it back.
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
        out.writeObject(proxy);
      }
      ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()));
      in.setObjectInputFilter(ONLY_ZONE_RULES);
      return (ZoneRules) in.readObject();
    } catch (ClassNotFoundException | IOException | RuntimeException e) {
      throw new IOException("the rules of a zone are damaged", e);
    }
  }

  private static Externalizable proxyOf(ZoneRules rules) throws IOException {
    try (ProxyCapture capture = new ProxyCapture()) {
      capture.writeObject(rules);
      return Objects.requireNonNull(capture.proxy);
    }
  }

  private static final class ProxyCapture extends ObjectOutputStream {
    private @Nullable Externalizable proxy;

    ProxyCapture() throws IOException {
      super(OutputStream.nullOutputStream());
      enableReplaceObject(true);
    }

    @Override
    protected @Nullable Object replaceObject(Object object) {
      proxy = (Externalizable) object;
      return null;
    }
  }

  private static final class Output extends DataOutputStream implements ObjectOutput {
    Output(OutputStream out) {
      super(out);
    }

    @Override
    public void writeObject(Object object) throws IOException {
      throw new IOException("the rules of a zone contain no objects");
    }
  }

  private static final class Input extends DataInputStream implements ObjectInput {
    Input(byte[] bytes) {
      super(new ByteArrayInputStream(bytes));
    }

    @Override
    public Object readObject() throws IOException {
      throw new IOException("the rules of a zone contain no objects");
    }
  }
}
