/**
 * Finds the portable jar and a Java for it, for the JUnit extension and the starter. Not public
 * API.
 */
package io.scheduleddb.client.launch;
