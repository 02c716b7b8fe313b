/** Unpacks the portable jar, for the JUnit extension and the starter. Not public API. */
package io.scheduleddb.client.launch;
