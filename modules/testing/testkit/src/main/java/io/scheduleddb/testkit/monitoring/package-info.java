/// Reads and runs the files in `k8s/base/monitoring`.
package io.scheduleddb.testkit.monitoring;
