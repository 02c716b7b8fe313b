// Compares and merges JSON objects without parsing their numbers.
import { members, objectText, setMember } from './json-text.js';

/**
 * @param {string|undefined} json
 * @returns {json is string}
 */
const isObject = json => json?.startsWith('{') ?? false;

/** @type {(before: Fields, after: Fields) => string[]} the names of the members that differ */
export const changedNames = (before, after) =>
  [...new Set([...before.keys(), ...after.keys()])].filter(name => before.get(name) !== after.get(name));

/** @type {(before: Fields, after: Fields) => string} the merge patch (RFC 7396) that turns one object into another */
export const mergePatch = (before, after) => objectText(changedNames(before, after).map(name => {
  const [from, to] = [before.get(name), after.get(name)];
  return [name, isObject(from) && isObject(to) ? mergePatch(members(from), members(to)) : to ?? 'null'];
}));

/**
 * Applies the user's changes to a newer version of an object. Where both changed a value, the user's value wins.
 * @param {Fields} original what the user started from
 * @param {Fields} edited
 * @param {Fields} latest
 * @param {string[]} [indivisible] members that are replaced as a whole even if they are objects
 * @returns {Fields}
 */
export function rebase(original, edited, latest, indivisible = []) {
  const merged = new Map(latest);
  for (const name of changedNames(original, edited)) {
    const [from = '{}', mine, theirs] = [original.get(name), edited.get(name), latest.get(name)];
    const isMerged = isObject(from) && isObject(mine) && isObject(theirs) && !indivisible.includes(name);
    setMember(merged, name, isMerged ? objectText(rebase(members(from), members(mine), members(theirs))) : mine);
  }
  return merged;
}
