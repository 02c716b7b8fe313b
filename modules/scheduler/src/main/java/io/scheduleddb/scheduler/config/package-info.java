/// The scheduler's settings and injected services, and its division of time into slots.
package io.scheduleddb.scheduler.config;
