// Edits JSON as text. JSON.parse converts numbers to doubles, which turns 1234567890123456789 into
// 1234567890123456800 and 19.90 into 19.9, and it reorders numeric keys. All input must be valid JSON.

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+/g;

/** @type {(json: string) => string[]} */
const tokens = json => json.match(TOKEN) || [];
/** @type {(token: string) => boolean} */
const opens = token => token === '{' || token === '[';
/** @type {(token: string) => boolean} */
const closes = token => token === '}' || token === ']';

/** @type {(json: string) => string} the same JSON without insignificant whitespace */
export const compact = json => tokens(json).join('');

/**
 * Indents JSON by two spaces per level.
 * @param {string} json
 */
export function indent(json) {
  let depth = 0;
  const lineBreak = () => `\n${'  '.repeat(depth)}`;
  return tokens(json).map((token, i, all) => {
    if (opens(token)) {
      depth++;
      return closes(all[i + 1]) ? token : token + lineBreak();
    }
    if (closes(token)) {
      depth--;
      return opens(all[i - 1]) ? token : lineBreak() + token;
    }
    if (token === ',') {
      return token + lineBreak();
    }
    return token === ':' ? ': ' : token;
  }).join('');
}

/** @type {(text: string) => string} indents a JSON object or array, and returns any other text unchanged */
export function indentIfJson(text) {
  try {
    return typeof JSON.parse(text) === 'object' ? indent(text) : text;
  } catch {
    return text;
  }
}

/** @type {(json: string) => string[][]} the tokens of each element of an array, or of each member of an object */
function children(json) {
  const found = [];
  let child = [];
  let depth = 0;
  for (const token of tokens(json).slice(1)) {
    if (depth > 0 || (token !== ',' && !closes(token))) {
      depth += Number(opens(token)) - Number(closes(token));
      child.push(token);
    } else if (child.length > 0) {
      found.push(child);
      child = [];
    }
  }
  return found;
}

/** @type {(json: string) => string[]} the elements of an array, as compact JSON text */
export const elements = json => children(json).map(child => child.join(''));

/** @type {(json: string) => [string, string][]} the members of an object in order, including duplicates */
export const memberList = json => children(json).map(child => [JSON.parse(child[0]), child.slice(2).join('')]);

/** @type {(json: string) => Fields} the members of an object */
export const members = json => new Map(memberList(json));

/** @type {(entries: Iterable<[string, string]>) => string} the inverse of `members` */
export const objectText = entries =>
  `{${[...entries].map(([name, json]) => `${JSON.stringify(name)}:${json}`).join(',')}}`;

/** @type {(fields: Fields, name: string, json: string|undefined) => void} undefined removes the field */
export function setMember(fields, name, json) {
  if (json === undefined) {
    fields.delete(name);
  } else {
    fields.set(name, json);
  }
}
