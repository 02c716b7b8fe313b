/** Converts between JSON and plain JDK values. */
package io.scheduleddb.client.json;
