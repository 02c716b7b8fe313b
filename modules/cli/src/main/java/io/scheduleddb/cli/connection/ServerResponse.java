package io.scheduleddb.cli.connection;

import jakarta.json.JsonObject;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A successful response.
///
/// @param revision the `ETag`, for use in `If-Match`; empty if there is none
/// @param date the time on the server's clock, or null if unknown
/// @param body the body; empty if there is none
public record ServerResponse(
    int status, String revision, @Nullable Instant date, JsonObject body) {}
