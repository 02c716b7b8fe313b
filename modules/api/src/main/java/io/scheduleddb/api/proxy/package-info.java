/// Parses the proxy variables and patterns of hosts, for calls and for the command-line client.
package io.scheduleddb.api.proxy;
