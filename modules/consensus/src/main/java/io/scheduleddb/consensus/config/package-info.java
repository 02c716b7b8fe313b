/// The settings of the replicated log, and the cluster clock.
package io.scheduleddb.consensus.config;
