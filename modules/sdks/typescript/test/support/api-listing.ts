// Lists what a program can rely on in the SDK. As for the Java libraries, each line is one fact, so a compatible
// release has all the lines of an earlier one. Lines are recorded, so their format must not change.
import { type Declaration, parseDeclarations, parseExports, splitOutsideBrackets } from './declarations.js';

/** The types whose values programs construct. Neither they nor their parts can gain a required property. */
const INPUT = /(Request|Options|Query)$/;
const LITERALS = /'[^']*'(?: \| '[^']*')*/g;

/**
 * Returns the sorted facts about a package.
 * @param entries the module behind each import path
 * @param files the declaration file of each module
 */
export function listApi(entries: Record<string, string>, files: Record<string, string>): string[] {
  const facts: string[] = [];
  const exported = new Map<string, boolean>();
  for (const [path, module] of Object.entries(entries)) {
    for (const [name, isValue] of parseExports(module, files)) {
      exported.set(name, isValue);
      facts.push(`${name} is exported from ${path}`, ...(isValue ? [`${name} is a value in ${path}`] : []));
    }
  }
  const declared = parseAll(Object.values(entries), files);
  const all = declared.map((each) => publicView(each, declared, exported));
  for (const { kind, name, head, members } of reachable([...exported.keys()], all)) {
    facts.push(`${name} is declared as ${kind}`, ...(head ? overloads(name + head) : []));
    facts.push(...members.flatMap(overloads).map((member) => `${name} has ${member}`));
  }
  const inputs = [...exported.keys()].filter((name) => INPUT.test(name));
  // The SDK constructs the arguments of callbacks, so their types aren't inputs.
  const data = all.map((each) => ({ ...each, members: each.members.map((member) => member.replace(/\(.*=>/, '(')) }));
  for (const { kind, name, members } of reachable(inputs, data)) {
    const required = members.flatMap((member) => /^(?:readonly )?([\w'-]+)[:(<]/.exec(member)?.[1] ?? []);
    if (kind === 'interface') facts.push(`${name} requires [${required.sort().join(', ')}]`);
  }
  return [...new Set(facts.flatMap(alternatives))].sort();
}

/** Parses the modules that the entry points name. Other modules are internal, and may reuse public names. */
function parseAll(entries: string[], files: Record<string, string>): Declaration[] {
  const sources = entries.flatMap((entry) => files[entry]?.match(/(?<=from '\.\/).*(?=\.js')/g) ?? []);
  return [...new Set([...entries, ...sources])].flatMap((module) => parseDeclarations(files[module] ?? ''));
}

/** Inlines an internal base type, and omits the constructor of a class that is exported only as a type. */
function publicView(declaration: Declaration, all: Declaration[], exported: Map<string, boolean>): Declaration {
  const base = all.find(({ name }) => !exported.has(name) && declaration.head.endsWith(` extends ${name}`));
  const members = [...declaration.members, ...(base ? publicView(base, all, exported).members : [])];
  return {
    ...declaration,
    head: base ? declaration.head.replace(/ extends \w+$/, '') : declaration.head,
    members: members.filter((member) => exported.get(declaration.name) || !member.startsWith('constructor(')),
  };
}

/** Returns the named declarations, and those of the types that they use directly or indirectly. */
function reachable(roots: string[], all: Declaration[]): Declaration[] {
  const names = new Set(roots);
  for (const name of names) {
    for (const { head, members } of all.filter((each) => each.name === name)) {
      for (const [used] of `${head} ${members}`.matchAll(/\b[A-Z]\w+/g)) names.add(used);
    }
  }
  return all.filter(({ name }) => names.has(name));
}

/** Returns a signature for each valid number of arguments, so that optional parameters can be added. */
function overloads(member: string): string[] {
  const [, start, rest = ''] = /^([\w ]+(?:<[^(]*>)?)\((.*)/.exec(member) ?? [];
  if (!start) return [member];
  const [list = '', result = ''] = splitOutsideBrackets(rest, ')');
  const signatures: string[] = [];
  const types: string[] = [];
  const signature = () => `${start}(${types.join(', ')})${result}`;
  for (const parameter of list ? splitOutsideBrackets(list, ',') : []) {
    const [name = '', ...type] = splitOutsideBrackets(parameter.trim(), ':');
    if (name.endsWith('?')) signatures.push(signature());
    types.push((name.startsWith('...') ? '...' : '') + type.join(':').trim());
  }
  return [...signatures, signature()];
}

/** Returns a fact for each string in a union, so that strings can be added. */
function alternatives(fact: string): string[] {
  const facts = [...fact.matchAll(LITERALS)].flatMap(({ 0: union, index }) =>
    union.split(' | ').map((literal) => fact.replace(LITERALS, (_, at) => (at === index ? literal : '…'))),
  );
  return facts.length > 0 ? facts : [fact];
}
