/// JSON parsing and writing for jobs, job operations and executions.
package io.scheduleddb.web.job;
