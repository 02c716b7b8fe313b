/** Shows the starter the requests that bypass a thread's transaction. Not public API. */
package io.scheduleddb.client.transaction;
