package io.scheduleddb.server.credentials;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Reads a file with keys or certificates. If that fails, the exception says why, unlike the JDK's
/// exceptions, which contain only the path.
final class CredentialFile {
  private CredentialFile() {}

  /// Returns the content with one character per byte, so that any encoding can be read.
  static String read(Path file) throws IOException {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new IOException(file + " " + reason(file, e), e);
    }
  }

  static String reason(Path file, IOException failure) {
    return switch (failure) {
      case NoSuchFileException _ ->
          Files.isSymbolicLink(file) ? "is a link to a file that doesn't exist" : "doesn't exist";
      case AccessDeniedException _ ->
          "isn't readable by the user %s: check the permissions of the file and its directories"
              .formatted(System.getProperty("user.name"));
      default ->
          Files.isDirectory(file)
              ? "is a directory, not a file"
              : "can't be read: " + failure.getMessage();
    };
  }
}
