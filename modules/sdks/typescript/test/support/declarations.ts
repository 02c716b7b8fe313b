// Reads the declaration files that tsc emits without comments. It relies on their layout: declarations start in the
// first column, and their members are indented by four spaces.

export interface Declaration {
  kind: string;
  name: string;
  /** What follows the name. For a class or an interface, it ends before the members. */
  head: string;
  /** The public members, each on one line. */
  members: string[];
}

const DECLARATION = /^(?:export )?(?:declare )?((?:abstract )?class|interface|type|function|const|enum) (\w+)(.*)/s;
const oneLine = (text: string) => text.replace(/\s+/g, ' ').replace(/;? ?$/, '');

export function parseDeclarations(text: string): Declaration[] {
  return text.split(/^(?=\w)/m).flatMap((statement) => {
    const [, kind, name, rest = ''] = DECLARATION.exec(statement.replace(/\bApi\./g, '')) ?? [];
    if (!kind || !name) return [];
    if (!/class|interface/.test(kind)) return [{ kind, name, head: oneLine(rest), members: [] }];
    const [head = '', ...members] = rest
      .replace(/\}\s*$/, '')
      .split(/^ {4}(?=[^\s}])/m)
      .map(oneLine);
    const visible = members.filter((member) => !/^(#|private |protected )/.test(member));
    return [{ kind, name, head: head.replace(/ \{$/, ''), members: visible }];
  });
}

/** Returns the names that a module exports, each with whether it is also exported as a value. */
export function parseExports(module: string, files: Record<string, string>): Map<string, boolean> {
  const text = files[module] ?? '';
  const names = new Map<string, boolean>();
  for (const [, isValue, name = ''] of text.matchAll(/^export (declare )?(?:abstract )?\w+ (\w+)/gm)) {
    names.set(name, !!isValue);
  }
  for (const [, onlyTypes, list = ''] of text.matchAll(/^export (type )?\{(.*?)\}/gm)) {
    for (const [, isType, name = ''] of list.matchAll(/(type )?(?:\w+ as )?(\w+)/g))
      names.set(name, !onlyTypes && !isType);
  }
  for (const [, onlyTypes, source = ''] of text.matchAll(/^export (type )?\* from '\.\/(.*)\.js'/gm)) {
    for (const [name, isValue] of parseExports(source, files)) names.set(name, isValue && !onlyTypes);
  }
  return names;
}

/** Splits `text` at each `separator` that is outside all brackets. */
export function splitOutsideBrackets(text: string, separator: string): string[] {
  const parts = [''];
  let depth = 0;
  for (const token of text.match(/'[^']*'|=>|./g) ?? []) {
    if (token === separator && depth === 0) {
      parts.push('');
    } else {
      depth += Number('([{<'.includes(token)) - Number(')]}>'.includes(token));
      parts[parts.length - 1] += token;
    }
  }
  return parts;
}
