/// Makes the operating system's CA certificates the JVM's default trust store.
package io.scheduleddb.server.trust;
