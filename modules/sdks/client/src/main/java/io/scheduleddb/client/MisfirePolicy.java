package io.scheduleddb.client;

/** How a job handles scheduled times that passed during an outage or a pause. */
public enum MisfirePolicy {
  /** Delivers all of them. */
  FIRE_ALL,
  /** Delivers only the newest, which also takes the place of one that is waiting to start. */
  FIRE_LAST,
  /** Delivers none of them. */
  SKIP
}
