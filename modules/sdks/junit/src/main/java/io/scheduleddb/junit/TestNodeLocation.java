package io.scheduleddb.junit;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Where an extension's node runs.
 *
 * @param url supplies the URL of a running test node, or null if the extension starts one
 * @param receiverHost the node's name for this machine, or null if the node can use loopback
 */
record TestNodeLocation(Supplier<? extends @Nullable String> url, @Nullable String receiverHost) {
  static final TestNodeLocation DEFAULT = new TestNodeLocation(ProgramFinder::configuredUrl, null);
}
