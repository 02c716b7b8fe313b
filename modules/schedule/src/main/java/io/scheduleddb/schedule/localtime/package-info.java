/// Local times, and what becomes of them where the clock is changed.
package io.scheduleddb.schedule.localtime;
