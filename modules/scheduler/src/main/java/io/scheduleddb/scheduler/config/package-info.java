/// The scheduler's settings, and its division of time into slots.
package io.scheduleddb.scheduler.config;
