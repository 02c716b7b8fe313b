/// Computes and explains the scheduled times of jobs.
package io.scheduleddb.schedule;
