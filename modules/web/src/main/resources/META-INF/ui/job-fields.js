// The inputs of the job form.
import { html } from './standalone.module.js';
import { KINDS } from './job-draft.js';
import { LabelEditor } from './label-editor.js';
import { Tabs } from './parts.js';
import { describeCron } from './schedule-text.js';
import { BROWSER_ZONE } from './time.js';
import { TimeInput } from './time-input.js';

const METHODS = ['POST', 'GET', 'PUT', 'PATCH', 'DELETE', 'HEAD'];
const PLACEHOLDERS = {
  cron_expression: 'minute hour day month weekday: 0 9 * * MON-FRI',
  interval: '15m, 2h, or P1D for the same time each day',
  rrule: 'FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1;BYHOUR=18;BYMINUTE=0;BYSECOND=0',
};

/**
 * @param {object} props
 * @param {import('./job-draft.js').Draft} props.draft
 * @param {Map<string, string>} props.errors messages by field name
 * @param {boolean} props.isNew
 * @param {(changes: object) => void} props.onChange
 */
export function JobFields({ draft, errors, isNew, onChange }) {
  const bind = name => ({ value: draft[name], onInput: event => onChange({ [name]: event.target.value }) });
  const error = name => errors.has(name) && html`<span class="wrong">${errors.get(name)}</span>`;
  const text = (name, label, attributes = {}) => html`
    <label class="field">${label}<input ...${bind(name)} ...${attributes} />${error(name)}</label>`;

  const oneTime = () => html`
    <div class="field wide">When (${BROWSER_ZONE})
      <${TimeInput} label="When" value=${draft.time} zone=${BROWSER_ZONE} onChange=${time => onChange({ time })} />
      ${error('timestamp')}
    </div>`;
  // A rule can have several lines (DTSTART and RRULE), which an input would join.
  const recurring = () => html`
    <label class="field wide">When
      <${draft.kind === 'rrule' ? 'textarea' : 'input'} class="mono" placeholder=${PLACEHOLDERS[draft.kind]} required
        ...${bind('expression')} />
      ${draft.kind === 'cron_expression' && html`<span>${describeCron(draft.expression)}</span>`}${error(draft.kind)}
    </label>
    ${text('time_zone', 'Time zone')}
    ${text('exclude_calendars', 'Exclusion calendars', { placeholder: 'holidays maintenance' })}`;
  const jsonPayload = () => html`
    <label class="field wide">Payload (JSON)<textarea rows="5" ...${bind('payload')} />${error('payload')}</label>`;
  const binaryPayload = () => html`
    <label class="field wide">Payload (base64)
      <textarea rows="5" ...${bind('payload_base64')} />${error('payload_base64')}
      <span class="hint">The decoded bytes are sent unchanged. Clear this field to enter JSON instead.</span>
    </label>`;

  return html`
    <div class="wide">
      <${Tabs} label="Schedule type" value=${draft.kind} options=${KINDS}
        onChange=${kind => onChange({ kind, expression: '' })} />
    </div>
    ${draft.kind === 'timestamp' ? oneTime() : recurring()}
    <label class="field wide">URL to call
      <input inputmode="url" placeholder="https://example.com/hook" ...${bind('webhook_url')} />
      ${error('webhook_url')}
      ${!draft.webhook_url.trim() && html`
        <span class="hint">Without a URL, the job makes no call and each execution completes immediately.</span>`}
    </label>
    <label class="field">Method
      <select aria-label="Method" ...${bind('webhook_method')}>
        ${METHODS.map(method => html`<option value=${method}>${method}</option>`)}
      </select>
      ${error('webhook_method')}
    </label>
    ${text('queue', 'Queue')}
    ${draft.payload_base64 ? binaryPayload() : jsonPayload()}
    ${text('name', 'Name')}
    ${isNew && text('id', 'Id', { placeholder: 'Generated if empty' })}
    <label class="field wide">Description
      <textarea class="prose" rows="2" ...${bind('description')} />${error('description')}
    </label>
    <${LabelEditor} labels=${draft.labels} onChange=${labels => onChange({ labels })}>${error('labels')}<//>`;
}
