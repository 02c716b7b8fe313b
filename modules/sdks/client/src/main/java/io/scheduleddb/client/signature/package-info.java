/** Verification of Standard Webhooks signatures. */
package io.scheduleddb.client.signature;
