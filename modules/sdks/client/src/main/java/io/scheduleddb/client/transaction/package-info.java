/** What the client and the starter's transactions tell each other. Not public API. */
package io.scheduleddb.client.transaction;
