/// Commands for jobs and their executions.
package io.scheduleddb.cli.job;
