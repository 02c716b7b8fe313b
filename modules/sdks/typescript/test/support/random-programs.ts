// Generates resumable programs, and computes what one uninterrupted run of them does.
import { HOUR } from './model-execution.js';

/** Waits for the first of its events, and sends a reminder after each round that times out. */
export interface Choice {
  kind: 'choice';
  id: string;
  events: string[];
  hours: number;
  rounds: number;
  /** What follows each event, and then what follows the last round. */
  parts: Node[][];
}

/** Calls providers in turn. If one is given up, it undoes the earlier ones. */
export interface Saga {
  kind: 'saga';
  id: string;
  /** `final` throws a final failure from a plain step, and `last` uses up the job's attempts. */
  method: 'tryStep' | 'final' | 'last';
  providers: string[];
  onSuccess: Node[];
  onFailure: Node[];
}

export interface Join {
  kind: 'join';
  id: string;
  method: 'job.all' | 'all' | 'allSettled';
  /** Is the `concurrency` of `job.all`, and a semaphore around the branches of a native join. */
  limit: number | undefined;
  parts: Node[][];
}

export type Node =
  | { kind: 'step' | 'sleep' | 'children'; id: string }
  | { kind: 'finally'; id: string; body: Node[] }
  /** Books the queued events with the name `id`, in a step whose name repeats. */
  | { kind: 'loop'; id: string; count: number; method: 'waitForEvent' | 'waitForAny' }
  /** Sends the rows that are still unsent. Only a list after the last wait is read outside a step. */
  | { kind: 'rows'; id: string; rows: string[]; isStored: boolean }
  | Join
  | Choice
  | Saga;

export interface Program {
  nodes: Node[];
  /** Some events are never sent, and some twice. */
  events: { name: string; id?: string; ms: number }[];
  /** How often each effect fails before it succeeds. */
  failures: Map<string, number>;
}

/** Returns a generator of integers below a bound. */
export function randomOf(seed: number): (bound: number) => number {
  let state = Math.imul(seed + 1, 0x9e3779b1);
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}

export function randomProgram(random: (bound: number) => number): Program {
  const { events, failures }: Omit<Program, 'nodes'> = { events: [], failures: new Map() };
  const pick = <T>(...choices: T[]) => choices[random(choices.length)] as T;
  const several = <T>(length: number, make: (index: number) => T) => Array.from({ length }, (_, index) => make(index));
  const flaky = (name: string) => failures.set(name, pick(0, 0, 0, 0, 1, 2)) && name;
  const time = () => random(200) * HOUR + 1 + events.length * 60_000;
  let count = 0;

  const block = (depth: number, join?: Join['method']) =>
    several(1 + random(depth > 1 ? 1 : 3), () => node(depth, join));
  const rows = (id: string, isStored: boolean): Node => {
    return { kind: 'rows', id, isStored, rows: several(2 + random(3), (index) => flaky(`${id}r${index}`)) };
  };
  const node = (depth: number, join?: Join['method']): Node => {
    const id = flaky(`n${count++}`);
    const isNative = join !== undefined && join !== 'job.all';
    const simple = pick<Node['kind']>('step', 'step', 'children', isNative ? 'step' : 'sleep');
    const waits = isNative ? [] : (['choice', 'loop'] as const);
    const kind =
      depth > 2 ? simple : pick<Node['kind']>(simple, simple, 'join', 'join', 'saga', 'finally', 'rows', ...waits);
    switch (kind) {
      case 'choice': {
        const names = several(1 + random(2), (index) => `${id}e${index}`);
        names.forEach((name) => random(4) > 0 && events.push({ name, ms: time() }));
        const parts = several(names.length + 1, () => block(depth + 1, join));
        return { kind, id, events: names, hours: 1 + random(80), rounds: 1 + random(3), parts };
      }
      case 'loop': {
        const times = several(1 + random(4), time).sort((a, b) => a - b);
        times.forEach((ms, index) => several(pick(1, 2), (n) => events.push({ name: id, id: `${index}`, ms: ms + n })));
        return { kind, id, count: times.length, method: pick('waitForEvent', 'waitForAny') };
      }
      case 'saga': {
        const providers = several(1 + random(3), (index) => flaky(`${id}p${index}`));
        providers.forEach((name) => random(4) === 0 && failures.set(name, Infinity));
        [...providers, id].forEach((name) => flaky(`undo ${name}`));
        const method = pick<Saga['method']>('tryStep', 'final', join ? 'tryStep' : 'last');
        return { kind, id, method, providers, onSuccess: block(depth + 1, join), onFailure: block(depth + 1, join) };
      }
      case 'join': {
        const method = pick<Join['method']>(
          'all',
          'allSettled',
          ...(isNative ? [] : (['job.all', 'job.all'] as const)),
        );
        const parts = several(2 + random(2), () => block(depth + 1, method));
        return { kind, id, method, limit: pick(undefined, undefined, 1, 2), parts };
      }
      case 'finally':
        return { kind, id, body: block(depth + 1, join) };
      case 'rows':
        return rows(id, true);
      default:
        return { kind, id };
    }
  };
  return { nodes: [...block(0), ...(random(2) === 0 ? [rows('tail', false)] : [])], events, failures };
}

/** @param startOf returns when a round of a choice has begun, which faults can change */
export function expectedEffects(program: Program, startOf: (choice: Choice, round: number) => number): string[] {
  const timeOf = (event: string) => program.events.find(({ name }) => name === event)?.ms ?? Number.MAX_VALUE;
  const ofChoice = (choice: Choice): string[] => {
    const { id, events, hours, rounds, parts } = choice;
    const [first = ''] = events.toSorted((a, b) => timeOf(a) - timeOf(b));
    const reminders: string[] = [];
    for (let round = 1; round <= rounds; round++) {
      if (timeOf(first) <= startOf(choice, round) + hours * HOUR) {
        return [...reminders, `${id} ${first}`, ...ofBlock(parts[events.indexOf(first)])];
      }
      reminders.push(`${id} remind ${round}`);
    }
    return [...reminders, ...ofBlock(parts.at(-1))];
  };
  const ofSaga = ({ id, providers, onSuccess, onFailure }: Saga): string[] => {
    const failed = providers.findIndex((name) => program.failures.get(name) === Infinity);
    const done = failed < 0 ? providers : providers.slice(0, failed);
    const undone = failed < 0 ? [] : [...done, id].map((name) => `undo ${name}`);
    return [...done, ...undone, ...ofBlock(failed < 0 ? onSuccess : onFailure)];
  };
  const ofNode = (node: Node): string[] => {
    switch (node.kind) {
      case 'choice':
        return ofChoice(node);
      case 'saga':
        return ofSaga(node);
      case 'join':
        return node.parts.flatMap(ofBlock);
      case 'finally':
        return [...ofBlock(node.body), node.id];
      case 'loop':
        return Array.from({ length: node.count }, (_, index) => `${node.id} round ${index} got ${index}`);
      case 'rows':
        return node.rows;
      default:
        return node.kind === 'sleep' ? [] : [node.id];
    }
  };
  const ofBlock = (block: Node[] = []): string[] => block.flatMap(ofNode);
  return ofBlock(program.nodes);
}
