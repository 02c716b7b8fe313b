/// Basic types shared by all packages: errors, log events, invariants and value parsers.
package io.scheduleddb.api;
