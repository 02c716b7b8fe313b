import type { Problem } from '../api/schemas.js';

type Code = NonNullable<Problem['code']>;

const OLD_WORDING: [code: Code, status: number, wording: RegExp][] = [
  ['api_keys_disabled', 401, /ADMIN_KEY_FILE/],
  ['scope_missing', 403, /needs the scope/],
  ['namespace_not_allowed', 403, /no access to (some )?namespace/],
  ['host_not_allowed', 403, /doesn't serve the host/],
  ['job_not_found', 404, /there is no job /],
  ['namespace_not_found', 404, /there is no namespace /],
  ['job_exists', 409, /already exists/],
  ['job_finished', 409, /^job \S+ has already finished/],
  ['job_purged', 409, /purged early/],
  ['job_deleted', 409, /this Idempotency-Key/],
  ['unique_key_held', 409, /unique_key is held by /],
  ['too_many_open_executions', 409, /open executions/],
  ['max_jobs_reached', 429, /max_jobs of /],
  ['max_bytes_reached', 429, /max_bytes of /],
  ['create_rate_reached', 429, /create_rate of /],
];

/** Returns the code of a problem from a server before 1.3, or an empty string if it comes from a proxy. */
export function inferredCode({ type, status, detail }: Problem): Code {
  const specific = OLD_WORDING.find(([, known, wording]) => known === status && wording.test(detail));
  return specific?.[0] ?? /^\/problems\/(.+)/.exec(type)?.[1]?.replaceAll('-', '_') ?? '';
}
