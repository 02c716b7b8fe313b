/** Describes exceptions within limits on their size. Not part of the API. */
package io.scheduleddb.client.text;
