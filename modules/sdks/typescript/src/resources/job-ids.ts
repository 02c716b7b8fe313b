import { randomUUID } from 'node:crypto';

const MAX_COUNTER = 0xfff;

let millis = 0;
let counter = 0;
let prefix = '';

/** Returns a version 7 UUID (RFC 9562). The IDs increase, so that the server appends them to its index. */
export function nextJobId(): string {
  const now = Date.now();
  if (++counter > MAX_COUNTER || now > millis || !prefix) {
    millis = Math.max(now, millis + 1);
    counter = 0;
    const time = millis.toString(16).padStart(12, '0');
    prefix = `${time.slice(0, 8)}-${time.slice(8)}-`;
  }
  return prefix + (0x7000 + counter).toString(16) + randomUUID().slice(18);
}
