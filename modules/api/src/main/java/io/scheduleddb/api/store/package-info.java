/// The ports for persistent storage.
package io.scheduleddb.api.store;
