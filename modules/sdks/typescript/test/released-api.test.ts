// Checks that the SDK still has the API of every release since 1.5. To record a new release, run this test with its
// version in the environment variable RECORD_API. Nothing rewrites the file of an earlier release.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { it } from 'node:test';
import type * as Api from '../src/api/schemas.js';
import type * as sdk from '../src/index.js';
import { listApi } from './support/api-listing.js';
import { PACKAGE } from './support/openapi.js';

const RELEASED = `${PACKAGE}test/released`;
/** The worker constructs this type, so it can gain methods. It was recorded as an input, because middleware receives it. */
const NOT_AN_INPUT = 'LeasedJob requires ';
/** Signatures and input types of 1.5 that a current one covers: it accepts the same calls, and returns a subtype. */
const COVERED = [
  /^Jobs has (create|preview)\(JobRequest\b/,
  /^Jobs has createMany\(readonly JobRequest\[]/,
  /^Jobs has put\(string, JobRequest\b/,
  /^Jobs has update\(string, JobPatch\b/,
  /^Jobs has executions\(.*\): Listing<Execution>$/,
  /^Executions has redeliver\(ExecutionId, ReasonRequest\b/,
  /^(Executions|JobHandle|Jobs) has sendEvent\(.*RequestOptions\)/,
  /^(CallOptions|ChildJob) = /,
];
/** Fields that the server no longer sends. The changelog must name each of them. */
const REMOVED: Record<string, string> = {
  'Placed has retry_pending?: boolean': '`retry_pending`',
  'GrantedLease has hold_key_unset?: boolean': '`hold_key_unset`',
};

function currentApi(): string[] {
  const output = `${PACKAGE}target/declarations`;
  rmSync(output, { recursive: true, force: true });
  const options = ['--project', 'tsconfig.package.json', '--emitDeclarationOnly', '--removeComments'];
  execFileSync(`${PACKAGE}../../../node_modules/.bin/tsc`, [...options, '--outDir', output], { cwd: PACKAGE });
  const { name, exports } = JSON.parse(readFileSync(`${PACKAGE}package.json`, 'utf8'));
  const entries = Object.keys(exports).map((path) => [name + path.slice(1), basename(exports[path].default, '.js')]);
  const files = readdirSync(output, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.d.ts'))
    .map((file) => [file.replace(/\.d\.ts$/, ''), readFileSync(`${output}/${file}`, 'utf8')]);
  return listApi(Object.fromEntries(entries), Object.fromEntries(files));
}

it('nothing released is removed or changed', () => {
  const current = currentApi();
  const version = process.env.RECORD_API;
  if (version) writeFileSync(`${RELEASED}/${version}.txt`, `${current.join('\n')}\n`, { flag: 'wx' });
  for (const release of readdirSync(RELEASED)) {
    const facts = readFileSync(`${RELEASED}/${release}`, 'utf8').trimEnd().split('\n');
    assert.ok(facts.length > 400, `recorded facts: ${facts.length}`);
    const isExempt = (fact: string) =>
      fact.startsWith(NOT_AN_INPUT) || fact in REMOVED || COVERED.some((each) => each.test(fact));
    const missing = facts.filter((fact) => !current.includes(fact) && !isExempt(fact));
    assert.ok(missing.length === 0, `removed or changed since ${release}:\n${missing.join('\n')}`);
  }
});

it('the changelog names every removed field', () => {
  const changelog = readFileSync(`${PACKAGE}../../../CHANGELOG.md`, 'utf8');
  for (const name of Object.values(REMOVED)) assert.ok(changelog.includes(name), name);
});

it('the covered signatures still compile', () => {
  type Covered = {
    jobs: {
      sendEvent: (id: string, name: string, value?: unknown, options?: sdk.RequestOptions) => Promise<Api.EventReceipt>;
      create: (job: Api.JobRequest, options?: sdk.IdempotentOptions) => Promise<Api.Job>;
      createMany: (jobs: readonly Api.JobRequest[], options?: sdk.BatchOptions) => Promise<Api.BatchResult>;
      preview: (job: Api.JobRequest, options?: sdk.RequestOptions) => Promise<Api.Preview>;
      put: (id: string, job: Api.JobRequest, options?: sdk.ReplaceOptions) => Promise<Api.Job>;
      update: (id: string, patch: sdk.JobPatch, options?: sdk.ReplaceOptions) => Promise<Api.Job>;
      executions: (
        id: string,
        query?: Api.ListExecutionsQuery,
        options?: sdk.RequestOptions,
      ) => sdk.Listing<Api.Execution>;
    };
    executions: {
      sendEvent: (id: sdk.ExecutionId, name: string, value?: unknown, options?: sdk.RequestOptions) => Promise<unknown>;
      redeliver: (
        id: sdk.ExecutionId,
        body?: Api.ReasonRequest,
        options?: sdk.IdempotentOptions,
      ) => Promise<Api.Placed>;
    };
  };
  true satisfies sdk.ScheduledDb extends Covered ? true : false;
  type Call = sdk.TaskDefaults & Pick<sdk.TaskJobOptions, 'delay' | 'timestamp'> & { timeout?: string | undefined };
  type Child = Omit<sdk.JobInput, 'id' | 'after' | 'unique_key'> & { key: string | number };
  type Inputs = [sdk.CallOptions, sdk.ChildJob, Parameters<sdk.JobHandle<void>['sendEvent']>[2]];
  true satisfies [Call, Child, sdk.RequestOptions] extends Inputs ? true : false;
});

const SAMPLE = `export declare class Jobs extends Base {
    get(id: string, options?: GetOptions): Job;
}
declare class Base {
    close(): void;
}
export interface GetOptions {
    mode?: 'fast' | 'exact';
}
export interface Job {
    owner: Owner;
}
type Owner = string;
`;

function isCompatible(before: string, after: string): boolean {
  assert.ok(SAMPLE.includes(before), before);
  const list = (index: string) => listApi({ sample: 'index' }, { index });
  const changed = list(SAMPLE.replaceAll(before, after));
  return list(SAMPLE).every((fact) => changed.includes(fact));
}

it('optional additions and internal changes are compatible', () => {
  assert.ok(isCompatible('GetOptions)', 'GetOptions, more?: number)'));
  assert.ok(isCompatible("'fast'", "'fast' | 'new'"));
  assert.ok(isCompatible('mode?', 'added?: number;\n    mode?'));
  assert.ok(isCompatible('owner:', 'added: number;\n    owner:'));
  assert.ok(isCompatible('id:', 'jobId:'));
  assert.ok(isCompatible('Base', 'Resource'));
});

it('removals, changes and required additions are incompatible', () => {
  assert.ok(!isCompatible('export interface Job', 'interface Job'));
  assert.ok(!isCompatible('close', 'private close'));
  assert.ok(!isCompatible("'fast' | ", ''));
  assert.ok(!isCompatible('options?', 'options'));
  assert.ok(!isCompatible('id: string', 'id: number'));
  assert.ok(!isCompatible('): Job', '): Job | undefined'));
  assert.ok(!isCompatible('owner:', 'owner?:'));
  assert.ok(!isCompatible('= string', '= number'));
  assert.ok(!isCompatible('mode?', 'added: number;\n    mode?'));
});
