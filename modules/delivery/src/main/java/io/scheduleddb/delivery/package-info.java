/// Makes HTTP calls.
///
/// [HttpCallSender] starts one [HttpCall] per delivery, each on its own virtual thread. The call
/// writes an [OutgoingRequest] to an [OriginConnection] from the [ConnectionPool], and reads a
/// [PartialResponse]. The [Dialer] opens new connections.
///
/// ## Why not an HTTP client library
///
/// Helidon 4.5's client decodes and reorders URLs (`%2F` becomes `/`), waits for a body after
/// `HEAD` and 304, misses a body whose end is marked by closing the connection, mistakes an interim
/// response for the final one, keeps idle connections and their threads indefinitely, and restarts
/// its timeout with every byte. The JDK's client has no deadline for the body and cannot check
/// whether a pooled connection is still open. Delivery needs only a small part of the protocol:
/// write one request, keep the first kilobyte of the response, and discard the rest.
package io.scheduleddb.delivery;
