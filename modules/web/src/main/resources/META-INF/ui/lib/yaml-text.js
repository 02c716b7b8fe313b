// Converts JSON text to YAML. Numbers keep their digits.
import { compact, elements, memberList } from './json-text.js';

/** Strings that need no quotes in YAML 1.1 or 1.2, unless they are one of the KEYWORDS. */
const PLAIN = /^[A-Za-z][\w./-]*( [\w./-]+)*$/;
const KEYWORDS = /^(true|false|null|yes|no|on|off|y|n)$/i;
/** YAML limits a key to 1,024 characters unless it is marked with a question mark. */
const MAX_IMPLICIT_KEY_CHARS = 1_000;

/**
 * Escapes the characters that JSON allows in strings, but that YAML rejects or a terminal interprets or hides.
 * @param {string} json
 */
export const escapeInvisible = json => json.replace(
  /[\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff\ufffe\uffff]/g,
  character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** @type {(text: string) => string} */
const quoted = text => PLAIN.test(text) && !KEYWORDS.test(text) ? text : escapeInvisible(JSON.stringify(text));

/** @type {(json: string) => boolean} */
const isBlock = json => /^[{[]/.test(json) && json.length > 2;

/** @type {(json: string) => string[]} */
function linesOf(json) {
  if (!isBlock(json)) {
    return [json.startsWith('"') ? quoted(JSON.parse(json)) : json];
  }
  if (json.startsWith('[')) {
    return elements(json).flatMap(each => linesOf(each).map((line, i) => `${i === 0 ? '-' : ' '} ${line}`));
  }
  return memberList(json).flatMap(([name, value]) => {
    const key = quoted(name);
    const [marked, start] = key.length > MAX_IMPLICIT_KEY_CHARS ? [[`? ${key}`], ':'] : [[], `${key}:`];
    const lines = linesOf(value);
    return [...marked, ...(isBlock(value) ? [start, ...lines.map(line => `  ${line}`)] : [`${start} ${lines[0]}`])];
  });
}

/** @type {(json: string) => string} */
export const yamlText = json => linesOf(compact(json)).join('\n');
