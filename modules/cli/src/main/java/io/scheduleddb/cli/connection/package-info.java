/// Connection settings and the HTTP client for the server's API.
package io.scheduleddb.cli.connection;
