// Describes schedules in English.
import { duration, period, plural } from '../lib/format.js';

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const MONTHS = [
  'January', 'February', 'March', 'April', 'May', 'June', 'July', 'August', 'September', 'October', 'November',
  'December',
];
const STEP = /^\*\/(\d+)$/;
const NUMBER = /^\d+$/;
const NUMBERS = /^\d+(,\d+)*$/;
const MAX_LISTED_TIMES = 6;
/** @type {Record<string, string>} */
const MACROS = {
  '@HOURLY': '0 * * * *',
  '@DAILY': '0 0 * * *',
  '@MIDNIGHT': '0 0 * * *',
  '@WEEKLY': '0 0 * * 0',
  '@MONTHLY': '0 0 1 * *',
  '@YEARLY': '0 0 1 1 *',
  '@ANNUALLY': '0 0 1 1 *',
};
/** @type {Record<string, string>} */
const FREQUENCIES = { MINUTELY: 'minute', HOURLY: 'hour', DAILY: 'day', WEEKLY: 'week', MONTHLY: 'month', YEARLY: 'year' };

/**
 * Describes a cron field that consists of values and ranges.
 * @param {string} field
 * @param {(value: string) => string|undefined} nameOf
 * @returns {string|null}
 */
function describeList(field, nameOf) {
  const items = field.split(',').map(item => item.split('-').map(nameOf));
  const isKnown = items.every(names => names.length <= 2 && names.every(Boolean));
  return isKnown ? items.map(names => names.join(' to ')).join(', ') : null;
}

/** @type {(names: string[], first: number) => (value: string) => string|undefined} reads a number or an abbreviation */
const namesFrom = (names, first) => value =>
  NUMBER.test(value) ? names[Number(value) - first] : names.find(name => name.slice(0, 3).toUpperCase() === value);

/** @type {(field: string) => string|null} */
function describeMinutes(field) {
  const step = field === '*' ? 1 : Number(STEP.exec(field)?.[1]);
  // A step starts again at each full hour, so the gaps are equal only if it divides 60.
  if (60 % step === 0) {
    return step === 1 ? 'every minute' : `every ${step} minutes`;
  }
  const minutes = expand(field, 0, 60);
  return NUMBERS.test(minutes) ? `every hour at minute ${minutes.replaceAll(',', ', ')}` : null;
}

/** @type {(field: string, first: number, count: number) => string} turns a step into the list of its values */
function expand(field, first, count) {
  const step = Number(STEP.exec(field)?.[1]);
  return step > 0 ? Array.from({ length: Math.ceil(count / step) }, (_, i) => first + i * step).join() : field;
}

/** @type {(hour: string, minute: string) => string|null} describes times that aren't a short list */
function describeRepetition(hour, minute) {
  const step = Number(STEP.exec(hour)?.[1]);
  if (24 % step === 0 && NUMBER.test(minute)) {
    return `every ${step === 1 ? 'hour' : `${step} hours`} at minute ${minute}`;
  }
  const minutes = describeMinutes(minute);
  if (!minutes || hour === '*') {
    return minutes;
  }
  const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(hour) ?? [];
  return from ? `${minutes} from ${from.padStart(2, '0')}:00 to ${to.padStart(2, '0')}:59` : null;
}

/** @type {(day: string, month: string, weekday: string) => string|null} */
function describeDays(day, month, weekday) {
  const months = month === '*' ? 'each month' : describeList(expand(month, 1, 12), namesFrom(MONTHS, 1));
  const weekdays = weekday === '*' ? 'Every day' : describeList(weekday, namesFrom(DAYS, 0));
  if (!months || !weekdays) {
    return null;
  }
  const everyWeek = month === '*' ? weekdays : `${weekdays} in ${months}`;
  if (day === '*') {
    return everyWeek;
  }
  const days = describeList(day, value => NUMBER.test(value) ? value : undefined);
  const dates = day === 'L' ? 'the last day' : days && `${NUMBER.test(day) ? 'day' : 'days'} ${days}`;
  // If both fields are restricted, a day needs to match only one.
  return dates && `On ${dates} of ${months}${weekday === '*' ? '' : `, and also every ${everyWeek},`}`;
}

/** @type {(hours: string, minutes: string) => string|null} null unless both are short lists of numbers */
function describeTimes(hours, minutes) {
  const times = hours.split(',').flatMap(hour =>
    minutes.split(',').map(minute => `${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`));
  return NUMBERS.test(hours) && NUMBERS.test(minutes) && times.length <= MAX_LISTED_TIMES ? times.join(', ') : null;
}

/** @type {(rule: string) => string|null} null unless the words cover every part of the rule */
function describeRule(rule) {
  /** @type {Record<string, string|undefined>} */
  const parts = Object.fromEntries(rule.toUpperCase().split(';').map(part => part.split('=')));
  const { FREQ = '', INTERVAL = '1', BYDAY, BYHOUR = '', BYMINUTE = '', BYSECOND = '0', ...others } = parts;
  const unit = FREQUENCIES[FREQ];
  const days = BYDAY?.split(',').map(day => DAYS.find(name => name.slice(0, 2).toUpperCase() === day));
  const time = (BYHOUR || BYMINUTE) && describeTimes(BYHOUR, BYMINUTE);
  const hasOtherDays = days && (unit !== 'week' || days.includes(undefined));
  if (!unit || hasOtherDays || time === null || BYSECOND !== '0' || /\s/.test(rule) || Object.keys(others).length > 0) {
    return null;
  }
  const every = INTERVAL === '1' ? unit : plural(Number(INTERVAL), unit);
  return `Every ${every}${days ? ` on ${days.join(', ')}` : ''}${time && ` at ${time}`}`;
}

/**
 * @param {string} expression
 * @param {string} [dialect]
 * @returns {string|null} null unless the expression has a common form
 */
export function describeCron(expression, dialect) {
  const text = expression.trim().toUpperCase();
  const fields = (MACROS[text] ?? text).split(/\s+/);
  const [minute, hour, day, month, weekday] = fields;
  const days = (dialect || 'unix') === 'unix' && fields.length === 5 && describeDays(day, month, weekday);
  if (!days) {
    return null;
  }
  const isEven = 24 % Number(STEP.exec(hour)?.[1]) === 0;
  const times = !isEven && describeTimes(expand(hour, 0, 24), minute);
  if (times) {
    return `${days} at ${times}`;
  }
  const repetition = describeRepetition(hour, minute);
  if (!repetition) {
    return null;
  }
  return days === 'Every day' ? `E${repetition.slice(1)}` : `${days.replace(/,$/, '')}, ${repetition}`;
}

/** @type {(job: Api.Job) => string} */
export function describeSchedule(job) {
  if (job.cron_expression) {
    return describeCron(job.cron_expression, job.cron_dialect) || job.cron_expression;
  }
  if (job.after) {
    return `After ${job.after.length === 1 ? job.after[0] : plural(job.after.length, 'job')}`;
  }
  if (job.fixed_delay) {
    return `${duration(job.fixed_delay)} after each execution`;
  }
  if (job.manual) {
    return 'When triggered';
  }
  if (job.interval) {
    return `Every ${period(job.interval)}`;
  }
  const rule = job.rrule?.replace(/^[\s\S]*RRULE:/, '');
  return rule ? describeRule(rule) ?? rule : 'Once';
}
