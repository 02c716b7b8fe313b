/** What the client and the starter share about transactions and threads. Not public API. */
package io.scheduleddb.client.transaction;
