/// Shows users what a job would do, by running it on a private scheduler with a scripted receiver.
package io.scheduleddb.scheduler.simulation;
