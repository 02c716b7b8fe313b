/// The connection layer between clients and Helidon's HTTP/1.1 implementation.
package io.scheduleddb.web.connection;
