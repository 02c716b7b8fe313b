/// Checks the observations of a real cluster's clients and receivers against the guarantees.
package io.scheduleddb.testkit.checker;
