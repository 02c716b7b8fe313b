package io.scheduleddb.consensus.logfile;

import io.scheduleddb.consensus.config.ConsensusOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

/// The directory in which Ratis stores the data of one cluster: `<raftDirectory>/<cluster id>`. Use
/// this class to access the directory while Ratis isn't running.
public record GroupDirectory(Path raftDirectory, UUID cluster) {
  private static final String CONFIGURATION = "raft-meta.conf";

  public static GroupDirectory of(ConsensusOptions options) {
    return new GroupDirectory(options.raftDirectory(), options.cluster());
  }

  public Path root() {
    return raftDirectory.resolve(cluster.toString());
  }

  /// Returns the directory that holds the log segments, term, vote and configuration.
  public Path current() {
    return root().resolve("current");
  }

  public Path configurationFile() {
    return current().resolve(CONFIGURATION);
  }

  /// Returns whether this node has never been a member: it has no log and no configuration.
  public boolean isBlank() {
    return !Files.exists(configurationFile()) && !containsFile(current(), "log_");
  }

  /// Returns the last applied or installed configuration with its log position, or null if none is
  /// readable. The log may contain newer ones.
  public @Nullable LogEntryProto configuration() {
    if (!Files.exists(configurationFile())) {
      return null;
    }
    try {
      return parseConfiguration(Files.readAllBytes(configurationFile()));
    } catch (IOException e) {
      return null;
    }
  }

  /// Deletes the configuration file if it is damaged, so that Ratis takes the members from the log
  /// instead of failing to start. Without a log, the file stays, because the node would otherwise
  /// look blank and could found a second cluster.
  ///
  /// @return whether the file was deleted
  public boolean discardDamagedConfiguration() {
    Path file = configurationFile();
    try {
      return Files.exists(file)
          && parseConfiguration(Files.readAllBytes(file)) == null
          && containsFile(current(), "log_")
          && Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot check " + file, e);
    }
  }

  private static @Nullable LogEntryProto parseConfiguration(byte[] content) {
    try {
      LogEntryProto entry = LogEntryProto.parseFrom(content);
      return entry.hasConfigurationEntry() ? entry : null;
    } catch (InvalidProtocolBufferException e) {
      return null;
    }
  }

  /// Returns whether the last configuration had one voter, so that startup can skip waiting.
  public boolean isAlone() {
    LogEntryProto entry = configuration();
    if (entry == null) {
      return false;
    }
    RaftConfigurationProto members = entry.getConfigurationEntry();
    return members.getPeersCount() == 1 && members.getOldPeersCount() == 0;
  }

  /// Throws if the directory contains another cluster's log. Ratis would participate in both
  /// clusters with the same store.
  public void requireNoOther() {
    if (!Files.isDirectory(raftDirectory)) {
      return;
    }
    try (Stream<Path> all = Files.list(raftDirectory)) {
      all.filter(Files::isDirectory)
          .map(each -> each.getFileName().toString())
          .filter(name -> isId(name) && !name.equals(cluster.toString()))
          .findFirst()
          .ifPresent(name -> {
            throw new IllegalStateException(
                "%s contains the log of cluster %s, but this node is configured for cluster %s; start it with its original data directory or cluster name"
                    .formatted(raftDirectory, name, cluster));
          });
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + raftDirectory, e);
    }
  }

  private static boolean isId(String name) {
    try {
      return UUID.fromString(name).toString().equals(name);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static boolean containsFile(Path directory, String prefix) {
    if (!Files.isDirectory(directory)) {
      return false;
    }
    try (Stream<Path> all = Files.list(directory)) {
      return all.anyMatch(each -> each.getFileName().toString().startsWith(prefix));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + directory, e);
    }
  }
}
