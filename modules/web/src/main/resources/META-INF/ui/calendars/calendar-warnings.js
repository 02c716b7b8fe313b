// Warns about calendars whose dates have run out or soon will.
import { html } from '../standalone.module.js';
import { plural } from '../lib/format.js';
import { linkOf } from '../lib/namespace.js';
import { scanList } from '../lib/scan.js';
import { useData } from '../lib/use-data.js';

const MAX_LISTED = 3;
const REFRESH_SECONDS = 600;

/** @param {{calendars: Api.Calendar[]}} props */
export function CalendarWarnings({ calendars }) {
  const ending = calendars.filter(each => each.dates_end_on);
  const more = ending.length - MAX_LISTED;
  return ending.length > 0 && html`
    <div class="notice warn">
      ${ending.slice(0, MAX_LISTED).map(each => html`
        <div>
          The calendar <a href=${linkOf(each, `#/calendars/${encodeURIComponent(each.name)}`)}>${each.name}</a> has no${' '}
          dates after ${each.dates_end_on}. Add later ones, or its jobs will run on those days.${' '}
          If no more are needed, remove the dates once they have passed.
        </div>`)}
      ${more > 0 && html`<div>The same applies to ${plural(more, 'other calendar')}.</div>`}
    </div>`;
}

/** Loads the first calendars for `CalendarWarnings`. They can be large, so it does so rarely. */
export function LoadedCalendarWarnings() {
  const source = useData(() => scanList('/calendars', 'calendars', {}, { size: 100 }), [], REFRESH_SECONDS);
  return html`<${CalendarWarnings} calendars=${source.data?.items ?? []} />`;
}
