/// Implements the user-facing services: writes go to the log, and reads go to the store.
package io.scheduleddb.scheduler.service;
