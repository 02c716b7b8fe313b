/// Resolves receivers and opens connections to them.
package io.scheduleddb.delivery.connection;
