/// Local times and daylight saving time (DST) transitions.
package io.scheduleddb.schedule.localtime;
