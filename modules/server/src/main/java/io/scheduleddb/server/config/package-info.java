/// A node's settings, and the module options derived from them.
package io.scheduleddb.server.config;
