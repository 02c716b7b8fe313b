/// Decides which receivers may be called, and through which proxy.
package io.scheduleddb.delivery.egress;
