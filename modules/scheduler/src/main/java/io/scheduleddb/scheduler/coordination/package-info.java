/// State that the state machine, the services and the dispatcher share across threads.
package io.scheduleddb.scheduler.coordination;
