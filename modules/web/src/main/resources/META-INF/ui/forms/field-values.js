// Converts between the JSON value of a field and the state of its input. An input can't represent every value
// (milliseconds, for example), so a field whose input is in its initial state keeps its exact stored text.
import { instantOf, invalidTimeMessage, timeValue } from '../components/time-input.js';
import { compact, indent, memberList, members, objectText, setMember } from '../lib/json-text.js';
import { BROWSER_ZONE } from '../lib/time.js';

/**
 * @typedef {object} Field
 * @property {string} name
 * @property {string} type a type of GET /job-schema, or `object` or `options`. Any other type is edited as JSON
 * @property {string} [label] derived from the name by default
 * @property {string} [description] Markdown
 * @property {string} [default]
 * @property {string} [placeholder]
 * @property {readonly string[]} [choices] for `choice` and `options`
 * @property {readonly string[]} [suggestions] for text
 * @property {Field[]} [fields] the members of an `object`
 * @property {boolean} [required]
 * @property {boolean} [wide] takes a whole row of the form
 * @property {boolean} [multiline]
 * @property {boolean} [mono]
 * @property {{codec: Codec, editor: (props: import('./editors.js').EditorProps) => View}} [custom] a group of inputs
 *   for a type that only one form has
 *
 * @typedef {Record<string, any>} Inputs the state of the inputs that the user has edited, by field name
 * @typedef {{key: string, value: string}} Pair
 *
 * @typedef {object} Codec
 * @property {(json: string|undefined, field: Field) => any} toInput
 * @property {(input: any, path: string, field: Field, stored?: string) => string|undefined} toJson returns undefined
 *   for an empty input
 */

/** Invalid input that the form detects itself. It has the same `errors` as an ApiError. */
export class FieldError extends Error {
  /**
   * @param {string} pointer
   * @param {string} detail
   */
  constructor(pointer, detail) {
    super(pointer ? `${pointer.slice(1).replaceAll('/', '.')}: ${detail}` : detail);
    this.errors = [{ pointer, detail }];
  }
}

/** @type {(text: string, path: string) => string} returns compact JSON, or throws a FieldError */
export function validJson(text, path) {
  try {
    JSON.parse(text);
  } catch (error) {
    throw new FieldError(path, `This is not valid JSON. ${error instanceof Error ? error.message : error}`);
  }
  return compact(text);
}

/** @type {(pairs: Pair[], path: string) => string|undefined} */
function pairsJson(pairs, path) {
  /** @type {Fields} */
  const values = new Map();
  for (const { key, value } of pairs.filter(pair => pair.key.trim() || pair.value)) {
    const name = key.trim();
    if (!name || values.has(name)) {
      throw new FieldError(path, name ? `"${name}" is used twice.` : `The value "${value}" needs a name.`);
    }
    values.set(name, JSON.stringify(value));
  }
  return values.size > 0 ? objectText(values) : undefined;
}

/** @type {(items: string[]) => string|undefined} */
const listJson = items => items.length > 0 ? JSON.stringify(items) : undefined;

/** @type {(text: string, field: Field) => string} */
function editableText(text, { type }) {
  if ((type === 'duration' || type === 'interval') && /^PT(\d+[HMS])+$/.test(text)) {
    return text.slice(2).toLowerCase();
  }
  // A text area turns every line break into a line feed.
  return text.replace(/\r\n?/g, '\n');
}

/** @type {Record<string, Codec>} */
const CODECS = {
  text: {
    toInput: (json, field) => json?.startsWith('"') ? editableText(JSON.parse(json), field) : json ?? '',
    toJson: text => text.trim() ? JSON.stringify(text.trim()) : undefined,
  },
  number: {
    toInput: (json = '') => json,
    toJson(text, path) {
      if (text.trim() && !/^-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/.test(text.trim())) {
        throw new FieldError(path, `"${text}" is not a number. Use digits, with a period for decimals.`);
      }
      return text.trim() || undefined;
    },
  },
  boolean: { toInput: json => json === 'true', toJson: checked => checked ? 'true' : undefined },
  time: {
    toInput: json => json ? timeValue(JSON.parse(json), BROWSER_ZONE) : { local: '', pass: 0 },
    toJson(time, path) {
      const instant = instantOf(time, BROWSER_ZONE);
      if (time.local && !instant) {
        throw new FieldError(path, invalidTimeMessage(time, BROWSER_ZONE));
      }
      return instant && JSON.stringify(instant);
    },
  },
  words: {
    toInput: (json = '[]') => [JSON.parse(json)].flat().join(' '),
    toJson: text => listJson(text.split(/[\s,]+/).filter(Boolean)),
  },
  options: { toInput: (json = '[]') => JSON.parse(json), toJson: listJson },
  pairs: {
    toInput: (json = '{}') => memberList(json).map(([key, value]) => ({ key, value: JSON.parse(value) })),
    toJson: pairsJson,
  },
  object: {
    toInput: () => ({}),
    toJson(inputs, path, field, stored = '{}') {
      const values = applyInputs(field.fields ?? [], inputs, members(stored), path);
      return values.size > 0 ? objectText(values) : undefined;
    },
  },
  json: {
    toInput: (json = '') => indent(json),
    toJson: (text, path) => text.trim() ? validJson(text, path) : undefined,
  },
};

const TEXT_TYPES = ['name', 'choice', 'duration', 'interval', 'url', 'method', 'base64'];
/** @type {Record<string, string>} the codecs of the types that aren't named after one */
const CODEC_NAMES = {
  ...Object.fromEntries(TEXT_TYPES.map(type => [type, 'text'])),
  integer: 'number',
  names: 'words',
  retry_on: 'words',
  headers: 'pairs',
  labels: 'pairs',
};

/** @type {(field: Field) => string} */
export const codecName = ({ type, custom }) => custom || type in CODECS ? type : CODEC_NAMES[type] ?? 'json';

/** @type {(field: Field) => Codec} */
const codecOf = field => field.custom?.codec ?? CODECS[codecName(field)];

/** @type {(field: Field, stored: string|undefined) => any} the initial state of a field's input */
export const inputOf = (field, stored) => codecOf(field).toInput(stored, field);

/**
 * Returns the stored values with the user's edits.
 * @type {(fields: Field[], inputs: Inputs, stored: Fields, path?: string) => Fields}
 * @throws {FieldError}
 */
export function applyInputs(fields, inputs, stored, path = '') {
  const values = new Map(stored);
  for (const field of fields) {
    const [input, json] = [inputs[field.name], stored.get(field.name)];
    if (input !== undefined && JSON.stringify(input) !== JSON.stringify(inputOf(field, json))) {
      setMember(values, field.name, codecOf(field).toJson(input, `${path}/${field.name}`, field, json));
    }
  }
  return values;
}
