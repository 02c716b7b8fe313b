// Runs the real attempts of one execution against a model of the server, on a virtual clock.
import assert from 'node:assert/strict';
import type * as Api from '../../src/api/schemas.js';
import type { LeasedJob } from '../../src/index.js';
import { HandlerState } from '../../src/replay/handler-state.js';
import type { LeaseOrigin } from '../../src/replay/step-host.js';
import type { LeaseReporter } from '../../src/reporting/lease-reporter.js';
import { Attempt } from '../../src/worker/attempt.js';
import type { JobFacts } from '../../src/worker/attempt-context.js';
import { HOUR, ModelExecution } from './model-execution.js';
import { VirtualClock } from './virtual-clock.js';

const MAX_PASSES = 500;

/** What a simulated handler can do besides calling its job. */
export interface World {
  pass: number;
  isLastAttempt: boolean;
  /** Works for a time, in milliseconds. */
  read(ms: number): Promise<void>;
  /** @param apply is called if the effect happens, which a kill can prevent */
  effect(text: string, apply?: () => void): void;
  isAlive(): boolean;
  /** Runs a step whose effect is its name. */
  act(name: string, ms?: number): Promise<unknown>;
}

export type SimulatedHandler = (job: LeasedJob, world: World) => unknown;

export interface SimulationOptions {
  maxAttempts?: number;
  workTimeoutMs?: number;
  /** Is asked before and after every effect and request. */
  fault?(isLastAttempt: boolean): 'kill' | 'shutdown' | undefined;
  latencyMs?(): number;
  /** How long the execution waits for a worker. */
  queuedMs?(): number;
  answers?: Record<string, number>;
}

export class Simulation {
  readonly clock = new VirtualClock();
  readonly execution: ModelExecution;
  readonly effects: string[] = [];
  readonly warnings: string[] = [];
  /** The time that the execution has occupied a worker. */
  leasedMs = 0;
  /** The longest time for which a pass has run no read or step. */
  longestStallMs = 0;
  #worker = this.#newWorker();

  constructor(
    readonly handler: SimulatedHandler,
    readonly options: SimulationOptions = {},
  ) {
    const onQueued = () => this.clock.after(options.queuedMs?.() ?? 0, () => this.#pass());
    this.execution = new ModelExecution(this.clock, options.maxAttempts ?? 100, onQueued);
    Object.entries(options.answers ?? {}).forEach(([name, ms]) => this.execution.answers.set(name, ms));
    this.clock.after(0, () => this.#pass());
  }

  /** Makes another process run the following passes, as a deployment does. */
  replaceWorker(): void {
    this.#worker = this.#newWorker();
  }

  #newWorker(): HandlerState {
    return new HandlerState('run', (message) => this.warnings.push(message));
  }

  /** The errors of the failed attempts, other than shutdowns. */
  get errors(): string[] {
    return this.execution.reports.flatMap(({ error, shutdown }) => (error && !shutdown ? [error] : []));
  }

  async run(): Promise<this> {
    const hasEnded = () => ['completed', 'failed'].includes(this.execution.state);
    await this.clock.run(() => hasEnded() || this.execution.passes > MAX_PASSES || this.leasedMs === Infinity);
    assert.ok(hasEnded(), `the execution is ${this.execution.state} after ${this.execution.passes} passes`);
    return this;
  }

  #pass(): void {
    const { clock, execution, options } = this;
    const lease = { ...execution.lease(), shutdown_returns: 1 };
    const [pass, start, stopping] = [execution.passes, clock.now, new AbortController()];
    const isOpen = () => execution.passes === pass && execution.state === 'leased';
    let isAlive = true;
    let busyUntil = start;
    const measureStall = () => {
      this.longestStallMs = Math.max(this.longestStallMs, isOpen() ? clock.now - busyUntil : 0);
    };
    const read = (ms: number) => {
      measureStall();
      busyUntil = Math.max(busyUntil, clock.now + ms);
      return clock.pause(ms);
    };
    const survives = () => {
      const fault = isOpen() && options.fault?.(lease.last_attempt === true);
      if (fault === 'kill') {
        isAlive = false;
        execution.fail();
        attempt.stop('lease_lost');
        attempt.endHeartbeats();
      } else if (fault === 'shutdown') {
        stopping.abort();
        clock.after(20_000, () => attempt.stop('shutdown'));
      }
      return isAlive;
    };
    const send = async (report: Api.LeaseReport) => {
      if (report.action === 'heartbeat') {
        return {};
      }
      await clock.pause(options.latencyMs?.() ?? 0);
      assert.ok(survives(), 'killed');
      const response = structuredClone(execution.apply(JSON.parse(JSON.stringify(report))));
      await clock.pause(options.latencyMs?.() ?? 0);
      assert.ok(survives(), 'killed');
      return response;
    };
    const addChild = async (_method: string, _path: string, { json }: { json: string }) => {
      const { name, use, jobs } = JSON.parse(json);
      await clock.pause(options.latencyMs?.() ?? 0);
      void (survives() && execution.addChild(name, use, jobs[0].delay) && this.effects.push(name));
      assert.ok(survives(), 'killed');
    };
    const transport = { send: addChild } as LeaseOrigin['transport'];
    const facts = { id: 'a', attempt: lease.attempt, isLastAttempt: lease.last_attempt } as JobFacts;
    const attempt = new Attempt(String(pass), facts, {
      reporter: { send, deliver: send } as unknown as LeaseReporter,
      origin: { lease, handler: this.#worker, stopping: stopping.signal, transport } as LeaseOrigin,
      heartbeatIntervalMs: HOUR,
      workTimeoutMs: options.workTimeoutMs ?? HOUR,
      stopTimeoutMs: HOUR,
      hasShutdownReturns: true,
      middleware: [],
      giveUp: new AbortController().signal,
      onError() {},
      onEnd: () => {
        this.leasedMs += clock.now - start;
        measureStall();
      },
    });
    clock.after(options.workTimeoutMs ?? HOUR, () => {
      this.leasedMs = isOpen() ? Infinity : this.leasedMs;
    });
    const effect = (text: string, apply?: () => void) => {
      if (survives()) {
        this.effects.push(text);
        apply?.();
        survives();
      }
    };
    const act = (name: string, ms = 0) => attempt.job.step(name, () => read(ms).then(() => effect(name)));
    void attempt.run((job) =>
      this.handler(job, { pass, isLastAttempt: facts.isLastAttempt, read, effect, act, isAlive: () => isAlive }),
    );
  }
}

export function simulate(handler: SimulatedHandler, options?: SimulationOptions): Promise<Simulation> {
  return new Simulation(handler, options).run();
}
