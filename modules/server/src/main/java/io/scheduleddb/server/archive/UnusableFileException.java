package io.scheduleddb.server.archive;

/// A file of an archive is damaged, is foreign, or doesn't continue the files before it.
final class UnusableFileException extends Exception {
  private static final long serialVersionUID = 1L;

  UnusableFileException(String message) {
    super(message, null, false, false);
  }
}
