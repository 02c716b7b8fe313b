// Runs a generated program as the handler of a simulated execution. Every pass has other delays.
import { JobFailure, type LeasedJob, type StepContext, StepFailedError } from '../../src/index.js';
import { type Choice, type Join, type Node, type Program, randomOf, type Saga } from './random-programs.js';
import { semaphore } from './semaphore.js';
import type { World } from './simulation.js';

export const READ_ERROR = 'a read has failed';
export const STEP_ERROR = 'unavailable';
export const MAX_READ_MS = 4000;
const DELAYS_MS = [0, 1, 20, 100, 700, 1500, MAX_READ_MS];

export type Change = 'rename' | 'insert' | 'remove';
/** Reads don't fail where `finally` or `allSettled` would act on their error, which is a decision outside a step. */
type Pass = { job: LeasedJob; world: World; isCaught?: boolean };

export class ProgramRun {
  hasFailingReads = false;
  /** Returns how the deployed code differs at a step. */
  changeAt: ((name: string) => Change | undefined) | undefined;
  /** The effects whose steps have returned in the latest pass. */
  received = new Set<string>();
  /** The idempotency keys of each effect's calls. */
  readonly keys = new Map<string, string[]>();
  readonly #sent = new Set<string>();
  readonly #random: (bound: number) => number;
  #failedReads = 0;
  #pass = 0;

  constructor(
    private readonly program: Program,
    seed: number,
  ) {
    this.#random = randomOf(seed);
  }

  handle(job: LeasedJob, world: World): Promise<void> {
    [this.received, this.#pass] = [new Set(), world.pass];
    return this.#block({ job, world }, this.program.nodes);
  }

  async #block(pass: Pass, nodes: Node[] = []): Promise<void> {
    for (const node of nodes) {
      await this.#read(pass);
      await this.#node(pass, node);
    }
  }

  async #node(pass: Pass, node: Node): Promise<unknown> {
    const { job } = pass;
    switch (node.kind) {
      case 'step':
        return this.#step(pass, node.id);
      case 'sleep':
        return job.sleep(node.id, '7h');
      case 'children':
        return job.children(node.id, [{ key: 1, handler: 'child', delay: '3h' }]);
      case 'finally':
        try {
          return await this.#block({ ...pass, isCaught: true }, node.body);
        } finally {
          await this.#read(pass, false);
          await this.#step(pass, node.id);
        }
      case 'loop':
        for (let round = 0; round < node.count; round++) {
          const options = { events: [node.id, `${node.id} closed`], timeout: '300d' };
          const { value } = await (node.method === 'waitForAny'
            ? job.waitForAny(`${node.id} next`, options)
            : job.waitForEvent(node.id, { timeout: '300d' }));
          await this.#step(pass, `${node.id} round ${round} got ${value}`, `${node.id} book`);
        }
        return undefined;
      case 'rows': {
        const unsent = () => node.rows.filter((row) => !this.#sent.has(row));
        for (const row of node.isStored ? await job.step(`${node.id} list`, unsent) : unsent()) {
          await this.#step(pass, row);
        }
        return undefined;
      }
      case 'join':
        return this.#join(pass, node);
      default:
        return this.#block(pass, await (node.kind === 'choice' ? this.#choice(pass, node) : this.#saga(pass, node)));
    }
  }

  async #join(pass: Pass, { method, limit, parts }: Join): Promise<unknown> {
    const branches = parts.map(
      (part) => () => this.#block(method === 'allSettled' ? { ...pass, isCaught: true } : pass, part),
    );
    if (method === 'job.all') {
      return pass.job.all(branches, { concurrency: limit });
    }
    const limited = semaphore(limit ?? Infinity);
    const running = branches.map((branch) => this.#read(pass, false).then(() => limited(branch)));
    await (method === 'allSettled' && Promise.allSettled(running));
    return Promise.all(running);
  }

  async #choice(pass: Pass, { id, events, hours, rounds, parts }: Choice): Promise<Node[] | undefined> {
    for (let round = 1; round <= rounds; round++) {
      const { event } = await pass.job.waitForAny(id, { events, timeout: `${hours}h` });
      await this.#step(pass, event ? `${id} ${event}` : `${id} remind ${round}`);
      if (event) {
        return parts[events.indexOf(event)];
      }
    }
    return parts.at(-1);
  }

  async #saga(pass: Pass, { id, method, providers, onSuccess, onFailure }: Saga): Promise<Node[]> {
    const done: string[] = [];
    try {
      for (const name of providers) {
        const work = this.#work(pass, name, method === 'final' && this.program.failures.get(name) === Infinity);
        await (method === 'tryStep' ? pass.job.tryStep(name, work) : pass.job.step(name, work));
        done.unshift(name);
      }
      return onSuccess;
    } catch (error) {
      if (!(error instanceof StepFailedError)) {
        throw error;
      }
      await this.#read(pass, method !== 'last');
      for (const name of [...done, id]) {
        await this.#step(pass, `undo ${name}`);
      }
      return onFailure;
    }
  }

  async #step(pass: Pass, effect: string, name = effect): Promise<void> {
    const change = this.changeAt?.(name);
    if (change === 'insert') {
      await pass.job.step(`before ${name}`, () => {});
    }
    if (change !== 'remove') {
      await pass.job.step(change === 'rename' ? `${name} v2` : name, this.#work(pass, effect));
      void (pass.world.pass === this.#pass && this.received.add(effect));
    }
  }

  #work({ world }: Pass, effect: string, final = false) {
    return async ({ idempotencyKey }: StepContext) => {
      await world.read(this.#delayMs());
      // The step of a killed worker reaches no service.
      if (world.isAlive()) {
        const keys = [...(this.keys.get(effect) ?? []), idempotencyKey];
        this.keys.set(effect, keys);
        if (keys.length <= (this.program.failures.get(effect) ?? 0)) {
          throw final ? new JobFailure(STEP_ERROR, { final }) : new Error(STEP_ERROR);
        }
        world.effect(effect, () => this.#sent.add(effect));
      }
    };
  }

  /** Sometimes works outside steps. */
  async #read({ world, isCaught }: Pass, canFail = true): Promise<void> {
    if (this.#random(3) === 0) {
      await world.read(this.#delayMs());
      // A failure in the last attempt would end the execution.
      if (
        canFail &&
        !isCaught &&
        !world.isLastAttempt &&
        this.hasFailingReads &&
        this.#random(10) === 0 &&
        this.#failedReads++ < 3
      ) {
        throw new Error(READ_ERROR);
      }
    }
  }

  #delayMs(): number {
    return DELAYS_MS[this.#random(DELAYS_MS.length)] ?? 0;
  }
}
