/// Compact indexes of excluded times, and lookups in them.
package io.scheduleddb.schedule.exclusion;
