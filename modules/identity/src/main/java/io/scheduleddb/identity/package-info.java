/// Authenticates users with OpenID Connect and maps them to roles.
package io.scheduleddb.identity;
