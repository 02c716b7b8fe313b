package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.consensus.LogSamples;
import io.scheduleddb.consensus.LogSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.apache.ratis.thirdparty.com.google.protobuf.DynamicMessage;
import org.apache.ratis.thirdparty.com.google.protobuf.TextFormat;

/// Writes the golden files of new [LogSamples]. It never changes an existing file, because logs
/// with those bytes exist.
final class EntryFilesGenerator {
  static final Path DIRECTORY = Path.of("src/test/resources/entries");

  private EntryFilesGenerator() {}

  static void main() throws IOException {
    for (Map.Entry<String, Command> sample : LogSamples.all().entrySet()) {
      Path file = DIRECTORY.resolve(sample.getKey() + ".hex");
      if (!Files.exists(file)) {
        ProtoWriter out = EntryCodec.begin(LogSamples.TIME, 1);
        EntryCodec.append(out, sample.getValue());
        byte[] entry = out.toBytes();
        Files.writeString(file, HexFormat.of().formatHex(entry) + "\n");
        Files.writeString(
            DIRECTORY.resolve(sample.getKey() + ".txtpb"),
            TextFormat.printer()
                .escapingNonAscii(false)
                .printToString(DynamicMessage.parseFrom(LogSchema.entry(), entry)));
      }
    }
  }
}
