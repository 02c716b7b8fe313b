/// The replicated log, implemented with Apache Ratis.
package io.scheduleddb.consensus;
