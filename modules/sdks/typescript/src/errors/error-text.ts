// Describes an error for the history. If space is short, frames go first and the root cause last.
import { types } from 'node:util';
import { messageOf } from './errors.js';

/** The server keeps this much of an error message. */
const MAX_SUMMARY_BYTES = 1000;
const MAX_SUMMARY_PARTS = 4;
const MAX_CHAIN_LENGTH = 1000;
const MAX_SECTIONS = 40;
const CAUSED_BY = '; caused by ';

/** Returns one line with the error's type, message and causes. */
export function summaryOf(error: unknown): string {
  const parts = keepEnds(chainOf(error), MAX_SUMMARY_PARTS).map((each) => headingOf(each).replace(/^Error: /, ''));
  const share = MAX_SUMMARY_BYTES / parts.length - CAUSED_BY.length;
  return parts.map((part) => cut(part, share).replace(/\s+/g, ' ').trim()).join(CAUSED_BY);
}

/** Returns the stacks of the error and its causes, in at most `maxBytes`. */
export function traceOf(error: unknown, maxBytes: number): string {
  const chain = keepEnds(chainOf(error), MAX_SECTIONS);
  const share = maxBytes / chain.length - 1;
  const sections = chain.map((each, index) => {
    const heading = cut((index > 0 ? 'Caused by: ' : '') + headingOf(each), share / 2);
    const frames = safely(() => (each as Error).stack?.match(/^ +at .*/gm)) ?? [];
    return cut([heading, ...frames].join('\n'), share);
  });
  return sections.join('\n');
}

/** Returns an error and its causes, including the members of an `AggregateError`, outermost first. */
export function chainOf(error: unknown): unknown[] {
  const chain = new Set([error]);
  for (const each of chain) {
    const causes = safely(() =>
      isError(each) ? [each.cause, ...(each.name === 'AggregateError' ? (each as AggregateError).errors : [])] : [],
    );
    for (const cause of causes ?? []) {
      if (cause !== undefined && cause !== null && chain.size < MAX_CHAIN_LENGTH) {
        chain.add(cause);
      }
    }
  }
  return [...chain];
}

/** Also recognizes the errors of another realm, as under Jest. */
function isError(value: unknown): value is NodeJS.ErrnoException {
  return value instanceof Error || types.isNativeError(value);
}

function headingOf(error: unknown): string {
  const heading = safely(() => {
    if (!isError(error)) {
      return messageOf(error);
    }
    const name = error.name === 'Error' ? error.constructor.name || error.name : error.name;
    const text = [name, error.message].filter(Boolean).join(': ');
    return typeof error.code === 'string' && !text.includes(error.code) ? `${text} (${error.code})` : text;
  });
  return heading ?? 'an error that cannot be printed';
}

/** A getter that throws must not leave the attempt without a report. */
export function safely<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

function keepEnds<T>(items: T[], max: number): T[] {
  return items.length > max ? [...items.slice(0, max / 2), ...items.slice(-max / 2)] : items;
}

export function cut(text: string, maxBytes: number): string {
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(Math.floor(maxBytes) - Buffer.byteLength('…')));
  return (read < text.length ? `${text.slice(0, read)}…` : text).toWellFormed();
}
