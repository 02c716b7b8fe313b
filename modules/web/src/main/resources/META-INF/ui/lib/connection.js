// Tracks whether the server is reachable. Every API request reports its result here.
import { useEffect, useState } from '../standalone.module.js';

export const HEARTBEAT_SECONDS = 5;
export const HEARTBEAT_TIMEOUT_MS = 12_000;

/**
 * @typedef {object} Connection
 * @property {Date|null} lostAt when the first request of the current outage failed; null while connected
 * @property {number} reconnects incremented after each outage, so that pages reload their data
 */

/** @type {Connection} */
let connection = { lostAt: null, reconnects: 0 };
/** @type {Set<(connection: Connection) => void>} */
const listeners = new Set();

/** @param {boolean} reachable whether a node responded to the request */
export function reportReachable(reachable) {
  if (reachable === (connection.lostAt === null)) {
    return;
  }
  connection = reachable
    ? { lostAt: null, reconnects: connection.reconnects + 1 }
    : { ...connection, lostAt: new Date() };
  for (const listener of listeners) {
    listener(connection);
  }
}

/** @returns {Connection} the current state; the component renders again when it changes */
export function useConnection() {
  const [current, setCurrent] = useState(connection);
  useEffect(() => {
    listeners.add(setCurrent);
    setCurrent(connection);
    return () => listeners.delete(setCurrent);
  }, []);
  return current;
}
