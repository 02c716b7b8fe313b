// The server's limits for the single fields of a task's job. The rules must never refuse what the server accepts, so
// they pass values that they can't judge.

import { inspect } from 'node:util';
import { parseMillis } from './durations.js';

/** Throws if the server would reject the value, which isn't null. */
type Rule = (field: string, value: unknown) => void;

const END_SECONDS = 253_402_300_800;
const NUMBER = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;
const JOB_ID = /^[\w.~:-]{1,128}$/;
const NAME = /^[\w.~-]{1,128}$/;
const LABEL_KEY = /^[\w./-]{1,63}$/;
const CAUSE =
  /^\s*(default|timeout|unknown|(connection|dns|tls)([_-]error)?|lease[_-]expired|work[_-]failed|[345](\d\d|\dx|xx)|[345]\d\d\s*(-|–|\.\.)\s*[345]\d\d)\s*$/i;
const CALENDAR_INTERVAL = /^\s*(P(?=.*[1-9])(\d+[YMWD])+(T[0.HMS]+)?|\d+ *(month|year)s?)\s*$/i;
const DAYS_AND_HOURS = /^\s*P[^T]*[1-9][^T]*T.*[1-9]/i;
/** Java also reads signs and decimal commas in ISO 8601. */
const UNUSUAL_DURATION = /^[+-]?P.*[+,-]|^\+P/i;
const URL = /^https?:\/\/(?!https?:\/\/)[^/?#@]+([/?][^#]*)?$/i;

export function invalid(field: string, value: unknown, expected: string): TypeError {
  const shown = inspect(value, { maxStringLength: 140, maxArrayLength: 10, breakLength: Infinity });
  return new TypeError(`${field} is ${shown}; expected ${expected}`);
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns NaN unless the value is a number, which may be quoted. */
export function numberOf(value: unknown): number {
  return typeof value === 'number' || matches(NUMBER, value) ? Number(value) : NaN;
}

/** Ignores case and separators, as the server does. */
export function keyword(value: unknown): string {
  return String(value).trim().toLowerCase().replace(/[_-]/g, '');
}

function matches(pattern: RegExp, value: unknown): boolean {
  return typeof value === 'string' && pattern.test(value);
}

function rule(expected: string, accepts: (value: unknown) => boolean): Rule {
  return (field, value) => {
    if (!accepts(value)) {
      throw invalid(field, value, expected);
    }
  };
}

function isText(value: unknown, max: number): boolean {
  return typeof value === 'string' && value.length <= max && !value.includes('\0') && !/\p{Surrogate}/u.test(value);
}

const text = (max: number) =>
  rule(`a string of at most ${max} characters, without NUL and unpaired surrogates`, (value) => isText(value, max));

const word = (max: number) =>
  rule(
    `a string of 1 to ${max} characters that isn't blank, without NUL and unpaired surrogates`,
    (value) => isText(value, max) && !matches(/^[ \t-\r]*$/, value),
  );

const integer = (min: number, max: number) =>
  rule(`a whole number from ${min} to ${max}`, (value) => {
    const number = numberOf(value);
    return Number.isInteger(number) && number >= min && number <= max;
  });

const duration = (min: string, max: string) =>
  rule(`a duration from ${min} to ${max} in whole milliseconds, such as "1h30m"`, (value) => {
    const millis = parseMillis(value);
    if (millis === undefined) {
      return matches(UNUSUAL_DURATION, value);
    }
    const whole = Math.round(millis);
    return Math.abs(millis - whole) < 0.001 && whole >= Number(parseMillis(min)) && whole <= Number(parseMillis(max));
  });

const list = (max: number, expected: string, accepts: (value: unknown) => boolean) =>
  rule(
    `a list of at most ${max} ${expected}`,
    (value) => Array.isArray(value) && value.length <= max && value.every(accepts),
  );

const choice = (...words: string[]) =>
  rule(
    `one of ${words.join(', ')}`,
    (value) => typeof value !== 'object' && words.map(keyword).includes(keyword(value)),
  );

const object = rule('an object', isObject);
const flag = rule('true or false', (value) => typeof value === 'boolean' || matches(/^(true|false)$/i, value));

const time = rule('a Date, an RFC 3339 time or seconds since 1970, in a year from 1970 to 9999', (value) => {
  const given = String(value).trim();
  if (NUMBER.test(given) && !Array.isArray(value)) {
    return Number(given) >= 0 && Number(given) < END_SECONDS;
  }
  const date = /^[+-]?\d{4,}-\d\d-\d\d/.exec(given)?.[0];
  if (!date) {
    return /\d{4}/.test(given);
  }
  // With an offset, the last day of 1969 can be in range.
  const first = given.endsWith('Z') ? '1970-01-01' : '1969-12-31';
  return date.length === first.length && date >= first && new Date(date).toJSON()?.startsWith(date);
});

const interval: Rule = (field, value) => {
  if (matches(DAYS_AND_HOURS, value)) {
    throw invalid(field, value, 'either days or hours, such as "P1D" or "PT36H"');
  }
  if (parseMillis(value) !== undefined || !matches(CALENDAR_INTERVAL, value)) {
    duration('1s', '3660d')(field, value);
  }
};

const cause = rule(
  'a status from 300 to 599, a class or range of them, timeout, connection_error, dns_error, tls_error, unknown, lease_expired, work_failed or default',
  (value) => {
    const [first = '', last = first] = String(value).match(/\d{3}/g) ?? [];
    return matches(CAUSE, typeof value === 'number' ? String(value) : value) && first <= last;
  },
);

const causes: Rule = (field, value) => {
  const given = Array.isArray(value) ? value : [value];
  if (given.length > 50) {
    throw invalid(field, value, 'at most 50 causes');
  }
  for (const each of given) {
    cause(field, each);
  }
};

function unknown(prefix: string, name: string, allowed: string[]): TypeError {
  const near = allowed.find((each) => keyword(each) === keyword(name));
  const expected = near ? prefix + near : `one of ${[...allowed].sort().join(', ')}`;
  return new TypeError(`${prefix}${name.slice(0, 140)} is not an option; expected ${expected}`);
}

function checkNames(field: string, value: unknown, allowed: string[]): void {
  object(field, value);
  const name = Object.keys(value as object).find((each) => !allowed.includes(each));
  if (name !== undefined) {
    throw unknown(`${field}.`, name, allowed);
  }
}

const exclusions: Rule = (field, value) =>
  checkNames(field, value, ['time_zone', 'dates', 'yearly', 'weekdays', 'hours', 'periods', 'rules']);

const notification: Rule = (field, value) => {
  if (isObject(value)) {
    const ofFailures = field === 'on_failure' ? ['after', 'include_output', 'overdue_after', 'repeat_interval'] : [];
    checkNames(field, value, ['url', 'format', 'headers', 'routing_key', ...ofFailures]);
  }
  if (isObject(value) && Object.keys(value).length > 0 && value.url == null) {
    return;
  }
  const given = isObject(value) ? value.url : value;
  const url = typeof given === 'string' ? given.trim() : '';
  const hasIllegalCharacter = /[\s"<>\\^`{|}]/.test(url.replace(/\{secret:[\w.~-]+\}/g, 'x'));
  if (url !== 'none' && (url.length > 2048 || !URL.test(url) || hasIllegalCharacter)) {
    // The message may be logged, so it omits the parts that can hold credentials.
    const shown = url.replace(/\?.*/s, '?...').replace(/^(\w+:\/\/)?.*@/s, '$1...@');
    throw invalid(field, shown, 'an http or https URL of at most 2048 characters, without credentials or a fragment');
  }
};

const labels: Rule = (field, value) => {
  object(field, value);
  const entries = Object.entries(value as object).filter(([, each]) => each !== null);
  if (entries.length > 32) {
    throw invalid(field, Object.keys(value as object), 'at most 32 labels');
  }
  for (const [key, each] of entries) {
    if (!LABEL_KEY.test(key)) {
      throw invalid(`A key of ${field}`, key, '1 to 63 characters from A-Z a-z 0-9 . _ / -');
    }
    text(256)(`${field}.${key}`, each);
  }
};

const retry: Rule = (field, value) => {
  object(field, value);
  checkFields(value as object, `${field}.`);
};

const callField: Rule = (field) => {
  throw new TypeError(`${field} is not an option of a task's job, which makes no call`);
};

const all = (fields: string, each: Rule) => fields.split(' ').map((field) => [field, each] as const);

/** A function instead of a constant, so that a bundler can drop the rules if the outbox is unused. */
function allRules(): ReadonlyMap<string, Rule> {
  return new Map([
    // They are checked elsewhere.
    ...all('id queue handler', () => {}),
    ['type', choice('one_time', 'recurring')],
    ['cron_dialect', choice('unix', 'quartz', 'spring')],
    ['after_outcome', choice('completed', 'failed', 'any', 'upstream_failed')],
    ['dst_gap', choice('run_after', 'skip')],
    ['dst_overlap', choice('once', 'twice')],
    ['exclude_policy', choice('skip', 'next_day', 'previous_day')],
    ['misfire_policy', choice('fire_all', 'fire_last', 'skip')],
    ['overlap_policy', choice('skip', 'allow', 'queue', 'replace')],
    ['triggered_runs', choice('wait', 'skip')],
    ['unique_release', choice('finished', 'started', 'failed')],
    ['worker_absence', choice('wait', 'misfire')],
    ['delivery', choice('at_least_once', 'at_most_once')],
    ['retry.jitter', choice('full', 'none', 'true', 'false')],
    ...all('manual hold_key retry.until_next_execution retry.after_shutdown', flag),
    ...all('timestamp anchor start_date last_date', time),
    ...all('cron_expression concurrency_key unique_key', word(256)),
    ...all('delay max_delay retry.max_age', duration('0s', '3650d')),
    ...all('fixed_delay unique_for', duration('1s', '3650d')),
    ...all('on_failure on_success', notification),
    ...all('webhook_url webhook_method webhook_headers webhook_body payload_base64', callField),
    ...all('signing_secret oidc_audience oauth2 timeout completion', callField),
    ['name', text(200)],
    ['description', text(1024)],
    ['time_zone', word(64)],
    [
      'rrule',
      rule('a recurrence rule such as "FREQ=DAILY"', (value) => isText(value, 1024) && matches(/FREQ/i, value)),
    ],
    ['interval', interval],
    ['after', list(1000, 'job IDs', (each) => matches(JOB_ID, each))],
    ['exclude_calendars', list(16, 'names of calendars', (each) => matches(NAME, each))],
    ['exclude', exclusions],
    ['labels', labels],
    ['priority', integer(0, 9)],
    ['max_occurrences', integer(1, 2 ** 53)],
    ['pause_after_failures', integer(1, 1000)],
    ['misfire_max_age', duration('10s', '3650d')],
    ['jitter', duration('1ms', '24h')],
    ['work_timeout', duration('1s', '30d')],
    ['heartbeat_timeout', duration('5s', '24h')],
    ['retry', retry],
    ['retry.give_up_after', duration('1s', '365d')],
    ['retry.max_attempts', integer(1, 100)],
    ['retry.initial_backoff', duration('0s', '24h')],
    ['retry.max_backoff', duration('0s', '30d')],
    ['retry.multiplier', rule('a number from 1 to 100', (value) => numberOf(value) >= 1 && numberOf(value) <= 100)],
    ['retry.on', causes],
  ]);
}

let rules: ReadonlyMap<string, Rule> | undefined;

/** Throws a `TypeError` for the first invalid field of a JSON object. */
export function checkFields(fields: object, prefix = ''): void {
  rules ??= allRules();
  for (const [name, value] of Object.entries(fields)) {
    const check = name.includes('.') ? undefined : rules.get(prefix + name);
    if (!check) {
      const options = [...rules].filter(([field, each]) => field.startsWith(prefix) && each !== callField);
      const names = options.map(([field]) => field.slice(prefix.length)).filter((each) => !each.includes('.'));
      throw unknown(prefix, name, names);
    }
    if (value !== null) {
      check(prefix + name, value);
    }
  }
}
