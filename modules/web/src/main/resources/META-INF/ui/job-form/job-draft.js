// The state of the job form, and its translation to job fields.
import { timeValue } from '../components/time-input.js';
import { applyInputs, codecName, FieldError, validJson } from '../forms/field-values.js';
import { memberList, setMember } from '../lib/json-text.js';
import { BROWSER_ZONE } from '../lib/time.js';
import { isApplicable, SCHEDULE_DETAILS, SCHEDULES, TARGETS } from './job-layout.js';

/**
 * @import { Field, Inputs } from '../forms/field-values.js'
 * @import { JobSchema } from '../jobs/job-schema.js'
 * @import { Mode } from './job-layout.js'
 *
 * @typedef {object} Draft
 * @property {Fields} base the values that the form started from
 * @property {Inputs} inputs
 * @property {string} schedule the selected kind of schedule
 * @property {string} target the selected kind of target
 * @property {string} [text] the whole job, while the JSON view is open
 */

/** @type {() => Date} ten minutes from now, in whole seconds */
export const defaultTime = () => new Date((Math.floor(Date.now() / 1_000) + 600) * 1_000);

/** @type {(base: Fields) => Draft} */
export const draftOf = base => ({
  base,
  inputs: {},
  // The search starts at the end, because a job with `after` can also have a `delay`.
  schedule: SCHEDULES.findLast(([name]) => base.has(name))?.[0] ?? 'timestamp',
  target: TARGETS.find(([name]) => base.has(name))?.[0] ?? 'none',
});

/** @type {(draft: Draft, name: string) => string} the current text of a text field */
export const textOf = ({ base, inputs }, name) => inputs[name] ?? JSON.parse(base.get(name) ?? '""');

/** @type {(draft: Draft) => Mode} */
const modeOf = draft => ({
  schedule: draft.schedule,
  target: draft.target,
  isCallback: textOf(draft, 'completion') === 'callback',
  hasStart: draft.schedule === 'rrule' && /DTSTART/i.test(textOf(draft, 'rrule')),
});

/** @type {(draft: Draft, schedule: string) => Draft} selects another kind of schedule, with defaults for its inputs */
export function withSchedule(draft, schedule) {
  const defaults = {
    ...(!draft.base.has('timestamp') && { timestamp: timeValue(defaultTime(), BROWSER_ZONE) }),
    ...(!isApplicable('time_zone', modeOf(draftOf(draft.base))) && { time_zone: BROWSER_ZONE }),
    manual: true,
  };
  return { ...draft, schedule, inputs: { ...defaults, ...draft.inputs } };
}

/**
 * Returns the fields that the form shows, and their stored values. A stored value is dropped only if the user's
 * choice of schedule or target rules it out.
 * @type {(schema: JobSchema, draft: Draft) => {fields: Field[], stored: Fields}}
 */
export function visibleFields(schema, draft) {
  const [mode, initial] = [modeOf(draft), modeOf(draftOf(draft.base))];
  /** @param {string} name */
  const isKept = name => isApplicable(name, mode) || (draft.base.has(name) && !isApplicable(name, initial)
    && mode.schedule === initial.schedule && mode.target === initial.target);
  /** @param {string} name */
  const carriesOver = name => mode.schedule === initial.schedule || !SCHEDULE_DETAILS.includes(name);
  const required = [mode.schedule, mode.target, mode.target === 'handler' && 'queue'];
  return {
    fields: schema.fields.filter(({ name }) => isKept(name))
      .map(field => ({ ...field, required: required.includes(field.name) })),
    stored: new Map([...draft.base].filter(([name]) => isKept(name) && carriesOver(name))),
  };
}

/**
 * Returns the complete job.
 * @type {(schema: JobSchema, draft: Draft) => Fields}
 * @throws {FieldError}
 */
export function jobOf(schema, draft) {
  if (draft.text === undefined) {
    const { fields, stored } = visibleFields(schema, draft);
    return applyInputs(fields, draft.inputs, stored);
  }
  const json = validJson(draft.text, '');
  if (!json.startsWith('{')) {
    throw new FieldError('', 'A job must be a JSON object.');
  }
  const repeated = memberList(json).find(([name], i, all) => all.findIndex(([other]) => other === name) < i);
  if (repeated) {
    throw new FieldError('', `The field "${repeated[0]}" appears twice.`);
  }
  return new Map(memberList(json).filter(([, value]) => value !== 'null'));
}

/**
 * Returns a draft for the inputs from the JSON view. JSON allows notations that the inputs can't show, such as a
 * local time or a notification rule as a plain URL, so those values are taken from the server's preview.
 * @type {(schema: JobSchema, job: Fields, preview: () => Promise<Fields>) => Promise<Draft>}
 */
export async function draftFromJson(schema, job, preview) {
  const unusual = [...job].filter(([name, json]) => !canShow(schema.fields.find(each => each.name === name), json));
  const base = new Map(job);
  if (unusual.length > 0) {
    const canonical = await preview();
    for (const [name] of unusual) {
      setMember(base, name, schema.readOnly.includes(name) ? undefined : canonical.get(name));
    }
  }
  return draftOf(base);
}

/** @type {(field: Field|undefined, json: string) => boolean} */
function canShow(field, json) {
  if (field?.fields) {
    return json.startsWith('{')
      && memberList(json).every(([name, value]) => canShow(field.fields?.find(each => each.name === name), value));
  }
  /** @type {Record<string, RegExp>} */
  const shapes = {
    text: /^"/,
    number: /^-?\d/,
    boolean: /^true$/,
    time: /^"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z"$/,
    words: /^\[/,
    pairs: /^\{/,
  };
  return field !== undefined && (shapes[codecName(field)]?.test(json) ?? true);
}
