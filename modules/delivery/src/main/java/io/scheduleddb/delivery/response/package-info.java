/// Reads what a call records of its response.
package io.scheduleddb.delivery.response;
