import { invalid } from './field-rules.js';

const FIELDS = [
  ['second', 0, 59],
  ['minute', 0, 59],
  ['hour', 0, 23],
  ['day of the month', 1, 31],
  ['month', 1, 12],
  ['day of the week', 0, 7],
] as const;
const NUMBER = /(?<![\dL]|L-)(\/?)(\d{1,9})/gi;

/** Finds the common mistakes in a cron expression: its number of fields, and values out of range. */
export function checkCron(expression: string, dialect: string): void {
  const parts = expression
    .trim()
    .replace(/^(CRON_)?TZ=\S+\s+/, '')
    .split(/\s+/);
  if (parts[0]?.startsWith('@') || !['unix', 'quartz', 'spring'].includes(dialect)) {
    return;
  }
  const fields = FIELDS.slice(dialect === 'unix' ? 1 : 0);
  const hasYear = dialect === 'quartz' && parts.length === fields.length + 1;
  if (parts.length !== fields.length && !hasYear) {
    throw invalid('cron_expression', expression, `${fields.length} fields for the cron_dialect ${dialect}`);
  }
  fields.forEach(([name, first, max], index) => {
    for (const [, slash, digits] of String(parts[index]).matchAll(NUMBER)) {
      const min = slash ? 1 : first;
      if (Number(digits) < min || Number(digits) > max) {
        throw invalid(
          'cron_expression',
          expression,
          `a ${slash ? 'step' : 'value'} from ${min} to ${max} for the ${name}`,
        );
      }
    }
  });
}
