// Generates programs that use tryStep, waitForAny and joins, and computes what one uninterrupted run of them does.
import { HOUR } from './model-execution.js';

export interface Choice {
  kind: 'choice';
  id: string;
  events: string[];
  /** The length of each round. Every round that times out sends a reminder. */
  hours: number;
  rounds: number;
  /** Whether round N ends N such lengths after the start of the execution. */
  isInstant: boolean;
  /** What follows each event, and then what follows the last round. */
  parts: Node[][];
}

/** Calls providers in turn. If one is given up, it undoes the earlier ones. */
export interface Saga {
  kind: 'saga';
  id: string;
  providers: string[];
  onSuccess: Node[];
  onFailure: Node[];
}

export type Node =
  | { kind: 'step'; id: string }
  | { kind: 'sleep'; id: string }
  | { kind: 'join'; id: string; parts: Node[][] }
  | Choice
  | Saga;

export interface Program {
  nodes: Node[];
  /** When each event is sent, in milliseconds. Some never are. */
  sentAt: Map<string, number>;
  /** How many tries of each provider fail. */
  failures: Map<string, number>;
}

export const ATTEMPTS = 3;

export function randomProgram(random: (bound: number) => number): Program {
  const [sentAt, failures] = [new Map<string, number>(), new Map<string, number>()];
  let count = 0;
  const event = (name: string) => {
    if (random(4) > 0) {
      sentAt.set(name, random(200) * HOUR + 1 + sentAt.size * 60_000);
    }
    return name;
  };
  // Any choice can also wait for this one, as for a cancellation.
  const shared = event('shared');
  const block = (depth: number): Node[] => Array.from({ length: 1 + random(depth > 1 ? 1 : 3) }, () => node(depth));
  const node = (depth: number): Node => {
    const id = `n${count++}`;
    const parts = (length: number) => Array.from({ length }, () => block(depth + 1));
    const kinds = ['step', 'sleep', 'join', 'choice', 'choice', 'saga', 'saga'] as const;
    const kind = kinds[random(depth > 2 ? 2 : kinds.length)] ?? 'step';
    if (kind === 'choice') {
      const own = Array.from({ length: 1 + random(2) }, (_, index) => event(`${id}e${index}`));
      const events = random(3) === 0 ? [...own, shared] : own;
      const timing = { hours: 1 + random(80), rounds: 1 + random(3), isInstant: random(3) === 0 };
      return { kind, id, events, ...timing, parts: parts(events.length + 1) };
    }
    if (kind === 'saga') {
      const providers = Array.from({ length: 1 + random(3) }, (_, index) => `${id}p${index}`);
      // A provider recovers right after the last try, so that a further one would show.
      providers.forEach((name) => failures.set(name, [0, 0, 1, 2, ATTEMPTS, ATTEMPTS][random(6)] ?? 0));
      return { kind, id, providers, onSuccess: block(depth + 1), onFailure: block(depth + 1) };
    }
    return kind === 'join' ? { kind, id, parts: parts(2 + random(2)) } : { kind, id };
  };
  return { nodes: block(0), sentAt, failures };
}

/** The inputs that faults can change: when a round begins, and which version of the code makes a last try. */
export interface Observed {
  /** Returns when a round that isn't tied to an instant has begun, in milliseconds. */
  startOf(choice: Choice, round: number): number;
  isGivenUp(provider: string): boolean;
}

export function expectedEffects({ nodes, sentAt }: Program, observed: Observed): string[] {
  const timeOf = (event: string) => sentAt.get(event) ?? Number.MAX_VALUE;
  const ofChoice = (choice: Choice): string[] => {
    const { id, events, hours, rounds, isInstant, parts } = choice;
    const [first = ''] = events.toSorted((a, b) => timeOf(a) - timeOf(b));
    const reminders: string[] = [];
    for (let round = 1; round <= rounds; round++) {
      if (timeOf(first) <= (isInstant ? round * hours * HOUR : observed.startOf(choice, round) + hours * HOUR)) {
        return [...reminders, `${id} ${first}`, ...ofBlock(parts[events.indexOf(first)])];
      }
      reminders.push(`${id} remind ${round}`);
    }
    return [...reminders, `${id} expired`, ...ofBlock(parts.at(-1))];
  };
  const ofSaga = ({ id, providers, onSuccess, onFailure }: Saga): string[] => {
    const failed = providers.findIndex((name) => observed.isGivenUp(name));
    if (failed < 0) {
      return [...providers, ...ofBlock(onSuccess)];
    }
    const done = providers.slice(0, failed);
    return [...done, ...[...done, id].map((name) => `undo ${name}`), ...ofBlock(onFailure)];
  };
  const ofBlock = (block: Node[] = []): string[] =>
    block.flatMap((node) => {
      if (node.kind === 'choice' || node.kind === 'saga') {
        return node.kind === 'choice' ? ofChoice(node) : ofSaga(node);
      }
      if (node.kind === 'join') {
        return node.parts.flatMap(ofBlock);
      }
      return node.kind === 'step' ? [node.id] : [];
    });
  return ofBlock(nodes);
}
