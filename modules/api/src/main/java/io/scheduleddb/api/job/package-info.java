/// The job model: its target, policies and state.
package io.scheduleddb.api.job;
