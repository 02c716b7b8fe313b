/** The HTTP transport, with retries and failover between nodes. */
package io.scheduleddb.client.http;
