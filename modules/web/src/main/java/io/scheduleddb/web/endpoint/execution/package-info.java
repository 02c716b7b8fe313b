/// The endpoints for executions, with their leases, steps and statistics.
package io.scheduleddb.web.endpoint.execution;
