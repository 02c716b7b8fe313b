/// Leases: the requests and reports of workers and callback receivers, and their results.
package io.scheduleddb.api.lease;
