/// The audit log, which records who made each request and what the result was.
package io.scheduleddb.api.audit;
