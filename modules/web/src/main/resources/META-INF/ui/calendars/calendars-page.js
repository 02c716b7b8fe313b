// The Calendars page: the days on which jobs don't run.
import { html, useState } from '../standalone.module.js';
import { ActionButton } from '../components/controls.js';
import { namespaceColumn, table } from '../components/data.js';
import { confirmAction, toast } from '../components/dialogs.js';
import { Empty, ErrorNotice, loaded, Page, Panel } from '../components/page.js';
import { find, get, request } from '../lib/api.js';
import { dateTime, plural } from '../lib/format.js';
import { query } from '../lib/links.js';
import { isAll, linkOf } from '../lib/namespace.js';
import { useData } from '../lib/use-data.js';
import { CalendarWarnings } from './calendar-warnings.js';

/** @type {(name: string) => string} */
const calendarPath = name => `/calendars/${encodeURIComponent(name)}`;

/**
 * @param {string} [name] the selected calendar; by default, the first
 * @returns {Promise<{calendars: Api.Calendar[], selected?: Api.Calendar}>}
 */
async function load(name) {
  /** @type {Api.Calendar[]} */
  const calendars = [];
  /** @type {string|undefined} */
  let cursor;
  do {
    /** @type {{calendars: Api.Calendar[], next_cursor?: string}} */
    const page = await get(`/calendars${query({ limit: 100, cursor })}`);
    calendars.push(...page.calendars);
    cursor = page.next_cursor;
  } while (cursor);
  return { calendars, selected: name && !isAll() ? await get(calendarPath(name)) : calendars[0] };
}

/**
 * Stores a file as the calendar of the same name, after confirmation if that calendar exists.
 * @param {File} file
 */
async function importFile(file) {
  const name = file.name.replace(/\.\w+$/, '').replace(/[^A-Za-z0-9._~-]+/g, '-');
  const store = async () => {
    // The bytes are sent unchanged. Decoding them here would corrupt a file that isn't UTF-8.
    await request('PUT', calendarPath(name), file, { 'Content-Type': 'text/calendar' });
    toast(`The calendar ${name} was imported.`);
    location.hash = `#${calendarPath(name)}`;
  };
  if (!await find(calendarPath(name))) {
    return store();
  }
  return confirmAction({
    title: `Replace the calendar ${name}?`,
    text: 'The file replaces all of its dates and rules. This affects every job that uses the calendar.',
    action: 'Replace',
    run: store,
  });
}

/** @param {PageProps} props */
export function CalendarsPage({ route: { rest: [name] }, can }) {
  const source = useData(() => load(name), [name]);
  const [importError, setImportError] = useState(/** @type {Error|null} */ (null));
  const canEdit = can.write && can.all && !isAll();
  /** @param {{target: HTMLInputElement}} event */
  const upload = async ({ target: input }) => {
    const file = input.files?.[0];
    setImportError(null);
    if (file) {
      await importFile(file).then(source.reload, setImportError);
      // Otherwise, selecting the same file again fires no change event.
      input.value = '';
    }
  };
  /** @param {string} calendar */
  const remove = calendar => confirmAction({
    title: `Delete the calendar ${calendar}?`,
    action: 'Delete',
    risky: true,
    run: async () => {
      await request('DELETE', calendarPath(calendar));
      toast(`${calendar} was deleted.`);
      location.hash = '#/calendars';
      source.reload();
    },
  });
  const content = loaded(source, ({ calendars, selected }) => {
    if (!selected) {
      return html`
        <div class="panel"><${Empty}>
          No calendars. A job skips the days of the calendars that it lists in <code>exclude_calendars</code>.
        <//></div>`;
    }
    return isAll() ? html`<${CalendarList} calendars=${calendars} />` : html`
      <div class="row">${calendars.map(each => html`
        <a class="button ${each.name === selected.name ? 'first' : ''}" href="#${calendarPath(each.name)}">
          ${each.name}
        </a>`)}</div>
      <${Year} key=${selected.name} calendar=${selected} onDelete=${canEdit && (() => remove(selected.name))} />`;
  });
  const actions = canEdit && html`
    <label class="button first">
      Import an .ics file<input type="file" accept=".ics,text/calendar" class="unseen" onChange=${upload} />
    </label>`;
  return html`
    <${Page} title="Calendars" actions=${actions}>
      <${ErrorNotice} error=${importError} />
      <${CalendarWarnings} calendars=${source.data?.calendars ?? []} />
      ${content}
    <//>`;
}

/** @param {{calendars: Api.Calendar[]}} props the calendars of all namespaces */
const CalendarList = ({ calendars }) => html`
  <${Panel} title=${plural(calendars.length, 'calendar')} flush>
    ${table(calendars, [
      {
        label: 'Calendar',
        class: 'lead',
        cell: each => html`
          <a class="main" href=${linkOf(each, `#${calendarPath(each.name)}`)}>${each.name}</a>
          ${each.description && html`<div class="sub">${each.description}</div>`}`,
      },
      namespaceColumn(),
      { label: 'Updated', class: 'tight', cell: each => dateTime(each.updated_at) },
    ])}
  <//>`;

/** @param {{calendar: Api.Calendar, onDelete: (() => Promise<void>)|false}} props */
function Year({ calendar, onDelete }) {
  const [year, setYear] = useState(new Date().getFullYear());
  const source = useData(() => get(`${calendarPath(calendar.name)}/days?year=${year}`), [year, calendar.updated_at]);
  const actions = html`
    ${[year - 1, year + 1].map(other => html`<button onClick=${() => setYear(other)}>${other}</button>`)}
    ${onDelete && html`<${ActionButton} class="danger" run=${onDelete}>Delete<//>`}`;
  const days = source.data?.days;
  return html`
    <${Panel} title="${calendar.name}, ${year}" actions=${actions}>
      ${calendar.description && html`<p>${calendar.description}</p>`}
      ${!days ? loaded(source, () => null) : html`
        <p class="muted">${plural(days.length, 'excluded day')}. Updated ${dateTime(calendar.updated_at)}.</p>
        <div class="year">${Array.from({ length: 12 }, (_, month) => html`
          <${Month} year=${year} month=${month} excluded=${new Set(days)} />`)}</div>`}
    <//>`;
}

/** @param {{year: number, month: number, excluded: Set<string>}} props `month` is zero-based */
function Month({ year, month, excluded }) {
  const first = new Date(Date.UTC(year, month, 1));
  const length = new Date(Date.UTC(year, month + 1, 0)).getUTCDate();
  const name = first.toLocaleDateString(undefined, { month: 'long', timeZone: 'UTC' });
  /** @param {number} day */
  const cell = day => excluded.has(new Date(Date.UTC(year, month, day)).toISOString().slice(0, 10))
    ? html`<li class="off" aria-label="${day}, excluded">${day}</li>`
    : html`<li>${day}</li>`;
  return html`
    <section class="month" aria-label=${name}><b>${name}</b>
      <ol>
        ${Array.from({ length: (first.getUTCDay() + 6) % 7 }, () => html`<li aria-hidden="true"></li>`)}
        ${Array.from({ length }, (_, i) => cell(i + 1))}
      </ol>
    </section>`;
}
