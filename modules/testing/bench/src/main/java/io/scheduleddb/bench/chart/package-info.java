/// Stores measured curves as CSV tables and SVG charts.
package io.scheduleddb.bench.chart;
