/// JSON parsing and writing for queues, calendars, API keys, namespaces and secrets, including the
/// fields that they share with jobs.
package io.scheduleddb.web.resource;
