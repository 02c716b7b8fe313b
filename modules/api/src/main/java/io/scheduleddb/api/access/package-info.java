/// Authentication and authorization: API keys, identities, scopes and bindings.
package io.scheduleddb.api.access;
