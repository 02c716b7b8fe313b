/// The workers that poll for leases: which of them wait, and which were seen recently.
package io.scheduleddb.web.lease;
