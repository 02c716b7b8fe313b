/// Secrets that jobs send to receivers or use to sign their calls.
package io.scheduleddb.api.secret;
