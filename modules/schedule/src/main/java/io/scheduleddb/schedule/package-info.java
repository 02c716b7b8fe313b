/// Computes when a schedule is due, and says why.
package io.scheduleddb.schedule;
