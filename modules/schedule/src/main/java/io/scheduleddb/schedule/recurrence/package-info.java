/// Recurrence rules (RFC 5545).
package io.scheduleddb.schedule.recurrence;
