// Refuses the calls that a later pass couldn't match or repeat.

import { joinOf } from './branch.js';
import type { PassState } from './pass-state.js';
import { type Call, describe } from './pending-call.js';
import { MAX_STEPS } from './worker-notes.js';

/** Throws unless the name and its use identify this call in every pass. */
export function checkName(pass: PassState, call: Call): void {
  const { kind, name, state } = call;
  if (kind === 'snooze') {
    return;
  }
  pass.checkName('step name', name);
  // Timing would decide which branch gets which use.
  if (state.pending || joinOf(state.branch, call.site.branch)?.isSerial === false) {
    throw pass.reject(`the step name "${name}" is used twice at the same time; add an ID to the name`);
  }
  const outer = state.outer ?? call.site.outer;
  if (outer !== undefined && (state.outer !== undefined || state.results + pass.names.next(outer).results > 0)) {
    throw pass.reject(
      `the step "${name}" is inside the step "${outer}", and one of the names is used twice; add an ID to both names`,
    );
  }
  const stored = pass.journal.find(name, call.use);
  if (stored?.kind === 'event' && kind === 'step') {
    throw pass.reject(`the step "${name}" has the name of the event "${name}"; rename the step, and redeliver`);
  }
  if (stored && (stored.kind === 'failure' ? 'step' : stored.kind) !== kind) {
    throw pass.reject(
      `the step "${name}" was stored with the kind ${stored.kind}, but is now used by ` +
        `${describe({ kind, name })}; choose another name`,
    );
  }
  if (pass.keys.add(call.key).size > MAX_STEPS) {
    throw pass.reject(`the step "${name}" exceeds the limit of ${MAX_STEPS} steps; use children for more work`);
  }
}

/** Throws if a sleep or an event overlaps another call outside `job.all`, because that could be a race. */
export function checkOverlap(pass: PassState, call: Call): void {
  const { isNested, branch, madeAt } = call.site;
  for (const other of isNested ? [] : pass.queue.pending) {
    if (other.site.isNested || joinOf(branch, other.site.branch)) {
      continue;
    }
    // A step that an earlier result has left behind, as when `Promise.all` has thrown, may finish during a wait.
    if (other.isTimed || (call.isTimed && other.site.madeAt === madeAt)) {
      throw pass.reject(
        `${describe(call)} was called while ${describe(other)} was pending; to wait for both, use ` +
          'job.all([() => …, () => …]), and to wait for the first of several events or a timeout, use job.waitForAny',
        false,
      );
    }
    pass.marks.add('joined');
  }
}
