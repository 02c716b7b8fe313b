/// Parses HTTP/1.1 responses, for the calls to receivers and the requests to other nodes.
package io.scheduleddb.api.http;
