/// The data that promises check against: each job's history, and simple reference models.
package io.scheduleddb.testkit.model;
