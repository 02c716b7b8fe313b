/// Searches for due instants, and keeps expensive ones off the dispatcher's thread.
package io.scheduleddb.scheduler.search;
