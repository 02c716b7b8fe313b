/**
 * Runs Scheduled-DB in JUnit tests. Start with {@link io.scheduleddb.junit.ScheduledDbExtension}.
 */
package io.scheduleddb.junit;
