// Points to the executions that still wait for a handler, although their jobs have another one.
import { html } from '../standalone.module.js';
import { useExcerpt } from '../components/paging.js';
import { query } from '../lib/links.js';

const MAX_NAMED = 3;

/** @param {{filter: Filter}} props that of a list of jobs */
export function KeptHandler({ filter: { queue, handler } }) {
  const waiting = { queue, handler, status: 'queued' };
  /** @type {Source<import('../lib/scan.js').Scan<Api.SettledExecution>>} */
  const { data } = useExcerpt('/executions', 'executions', Boolean(handler) && waiting, MAX_NAMED);
  const ids = new Set(data?.items.filter(each => each.handler !== handler).map(each => each.job_id));
  return ids.size > 0 && html`
    <span>
      Some <a href="#/executions${query(waiting)}">executions of reassigned jobs</a> still need a worker with${' '}
      this handler, such as those of <bdi>${[...ids].join(', ')}</bdi>.
    </span>`;
}
