/// Schedules, their bounds and their exclusions.
package io.scheduleddb.api.schedule;
