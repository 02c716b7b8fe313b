/// The audit log, which records who made each request and its result.
package io.scheduleddb.api.audit;
