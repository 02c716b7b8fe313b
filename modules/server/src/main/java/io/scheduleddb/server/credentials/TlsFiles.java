package io.scheduleddb.server.credentials;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The files that configure a node's TLS.
///
/// @param key may be the same file as `certificate`
/// @param authorities the CAs that sign the nodes' certificates, or null without mutual TLS
/// @param clientAuthorities additional CAs that sign only clients' certificates, or null
public record TlsFiles(
    Path certificate, Path key, @Nullable Path authorities, @Nullable Path clientAuthorities) {}
