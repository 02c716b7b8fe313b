// Describes a retry policy in words, as `RetryPolicy.summary` does on the server.

/** @type {[string, number][]} */
const UNITS = [['day', 86_400_000], ['hour', 3_600_000], ['minute', 60_000], ['second', 1000], ['millisecond', 1]];

/** @param {string} duration as the server writes it, such as `PT24H30M` */
function millisOf(duration) {
  const [hours, minutes, seconds] = ['H', 'M', 'S'].map(unit => Number(duration.match(`([\\d.]+)${unit}`)?.[1] ?? 0));
  return Math.round((hours * 3600 + minutes * 60 + seconds) * 1000);
}

/** @param {number} millis */
function approximate(millis) {
  const [name, unit] = UNITS.find(([, each]) => millis === each || millis >= 2 * each) ?? ['second', 1000];
  return `${Math.round(millis / unit)} ${name}${millis === unit ? '' : 's'}`;
}

/** @param {Api.Job} job */
export function describeRetries({ retry, type, fixed_delay: fixedDelay, manual, delivery }) {
  const { max_attempts: attempts, multiplier, on = ['default'] } = retry;
  if (attempts === 1 || on.length === 0) {
    return '1 attempt, without retries';
  }
  const [first, longest] = [millisOf(retry.initial_backoff), millisOf(retry.max_backoff)];
  let total = 0;
  for (let i = 0; i < attempts - 1; i++) {
    total += Math.floor(Math.min(first * multiplier ** i, longest));
  }
  const age = retry.max_age ? millisOf(retry.max_age) : Infinity;
  const text = age < total
    ? `up to ${attempts} attempts within ${approximate(age)}`
    : `${attempts} attempts over ${approximate(total)}`;
  const isDefault = attempts === 14 && first === 1000 && multiplier === 3 && longest === 86_400_000
    && retry.jitter === 'full' && !retry.max_age;
  const stops = type === 'recurring' && !fixedDelay && !manual && (isDefault || retry.until_next_execution);
  const causes = on.includes('default') ? '' : `, only on ${on.join(' or ')}`;
  const limit = delivery === 'at_most_once' ? ', but only while nothing has been sent' : '';
  return `${text}${stops ? ', or until the next scheduled time' : ''}${causes}${limit}`;
}
