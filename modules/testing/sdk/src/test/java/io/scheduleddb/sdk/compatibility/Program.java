package io.scheduleddb.sdk.compatibility;

import java.util.List;

/// The handlers that were written for a release, together with a library.
///
/// @param library the same release, or `current`
record Program(String language, String release, String library, List<String> command) {}
