// Describes schedules in English.
import { duration, period, plural } from '../lib/format.js';

const DAYS = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const ABBREVIATIONS = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT'];
const NUMBER = /^\d+$/;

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

/**
 * @param {string} expression
 * @param {string} [dialect]
 * @returns {string|null} null unless the expression has a common form
 */
export function describeCron(expression, dialect) {
  const fields = expression.trim().toUpperCase().split(/\s+/);
  const [minute, hour, day, month, weekday] = fields;
  if ((dialect || 'unix') !== 'unix' || fields.length !== 5 || month !== '*') {
    return null;
  }
  if (hour === '*' && day === '*' && weekday === '*') {
    return describeMinutes(minute);
  }
  if (!NUMBER.test(minute) || !NUMBER.test(hour)) {
    return null;
  }
  const time = `${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`;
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
  return job.rrule ? job.rrule.replace(/^[\s\S]*RRULE:/, '') : 'Once';
}
