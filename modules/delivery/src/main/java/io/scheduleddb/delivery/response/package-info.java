/// Reads the responses of receivers.
package io.scheduleddb.delivery.response;
