// Edits JSON as text. JSON.parse converts numbers to doubles, which turns 1234567890123456789 into
// 1234567890123456800 and 19.90 into 19.9, and it reorders numeric keys. All input must be valid JSON.

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+/g;

/** @type {(json: string) => string[]} */
const tokens = json => json.match(TOKEN) || [];
const opens = token => token === '{' || token === '[';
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

/**
 * Splits a JSON object into its top-level members.
 * @param {string} json
 * @returns {Map<string, string>} each member's value as compact JSON text
 */
export function members(json) {
  const found = new Map();
  let member = [];
  let depth = 0;
  for (const token of tokens(json).slice(1)) {
    if (depth > 0 || (token !== ',' && token !== '}')) {
      depth += Number(opens(token)) - Number(closes(token));
      member.push(token);
    } else if (member.length > 0) {
      found.set(JSON.parse(member[0]), member.slice(2).join(''));
      member = [];
    }
  }
  return found;
}

/** @type {(entries: Iterable<[string, string]>) => string} the inverse of `members` */
export const objectText = entries =>
  `{${[...entries].map(([name, json]) => `${JSON.stringify(name)}:${json}`).join(',')}}`;
