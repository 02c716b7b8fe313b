/// Assembles a node's scheduler, runs simulations with it, and restores backups.
package io.scheduleddb.scheduler;
