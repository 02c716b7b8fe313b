// Describes schedules in English.
import { duration, period, plural } from '../lib/format.js';

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const ABBREVIATIONS = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT'];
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
};
/** @type {Record<string, string>} */
const FREQUENCIES = { MINUTELY: 'minute', HOURLY: 'hour', DAILY: 'day', WEEKLY: 'week', MONTHLY: 'month', YEARLY: 'year' };

/** @type {(text: string) => string|undefined} */
const dayName = text => DAYS[ABBREVIATIONS.includes(text) ? ABBREVIATIONS.indexOf(text) : Number(text)];

/** @type {(field: string) => string|null} */
function describeWeekdays(field) {
  if (field === '*') {
    return 'Every day';
  }
  const [from, to] = field.split('-');
  if (to && dayName(from) && dayName(to)) {
    return `${dayName(from)} to ${dayName(to)}`;
  }
  const names = field.split(',').map(dayName);
  return names.every(Boolean) ? names.join(', ') : null;
}

/** @type {(field: string) => string|null} */
function describeMinutes(field) {
  if (field === '*') {
    return 'Every minute';
  }
  const step = /^\*\/(\d+)$/.exec(field);
  // A step starts again at each full hour, so the gaps are equal only if it divides 60.
  if (step && 60 % Number(step[1]) === 0) {
    return Number(step[1]) === 1 ? 'Every minute' : `Every ${step[1]} minutes`;
  }
  return NUMBER.test(field) ? `Every hour at minute ${field}` : null;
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
  if ((dialect || 'unix') !== 'unix' || fields.length !== 5 || month !== '*') {
    return null;
  }
  if (hour === '*' && day === '*' && weekday === '*') {
    return describeMinutes(minute);
  }
  const step = Number(/^\*\/(\d+)$/.exec(hour)?.[1]);
  if (24 % step === 0 && NUMBER.test(minute) && day === '*' && weekday === '*') {
    return `Every ${step === 1 ? 'hour' : `${step} hours`} at minute ${minute}`;
  }
  const time = describeTimes(hour, minute);
  if (!time) {
    return null;
  }
  if (day === '*') {
    const days = describeWeekdays(weekday);
    return days && `${days} at ${time}`;
  }
  return NUMBER.test(day) && weekday === '*' ? `On day ${day} of each month at ${time}` : null;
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
