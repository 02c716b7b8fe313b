import { emitWarning } from './workerd.js';

const MAX_PER_PERIOD = 100;
const PERIOD_MS = 3_600_000;

/** Returns the default of `onWarning`, which emits each warning once per period, up to a limit. */
export function boundedWarnings(emit: (message: string) => void = emitWarning): (message: string) => void {
  const emitted = new Set<string>();
  let periodStart = Date.now();
  return (message) => {
    if (Date.now() - periodStart > PERIOD_MS) {
      periodStart = Date.now();
      emitted.clear();
    }
    if (emitted.size <= MAX_PER_PERIOD && !emitted.has(message)) {
      emitted.add(message);
      emit(emitted.size > MAX_PER_PERIOD ? 'Further warnings are omitted for up to an hour' : message);
    }
  };
}
