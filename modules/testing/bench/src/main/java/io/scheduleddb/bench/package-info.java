/// Benchmarks. Not shipped.
///
/// [BenchMain] runs a scenario against the linked image and prints the result. The clients and the
/// sink each use one selector thread, because they share CPUs with the nodes under test.
package io.scheduleddb.bench;
