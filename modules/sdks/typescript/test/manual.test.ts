// Runs the tutorial and every recipe of the main guides, on one test node with default settings.

import assert from 'node:assert/strict';
import { after, before, beforeEach, describe, it } from 'node:test';
import { TestNode } from '../src/testing.js';
import { ManualShell, matches, missingTools, recipes } from './support/manual-shell.js';
import './support/guide-scenarios.js';
import './support/resumable-examples.js';

const SANDBOX_GUIDES = [
  'webhooks',
  'schedules',
  'policies',
  'controls',
  'dependencies',
  'workers',
  'executions',
  'repairing',
  'unique-jobs',
  'relative-schedules',
  'importing',
];
const REAL_TIME_PAGES = [
  'README.md',
  'modules/sdks/typescript/README.md',
  'docs/getting-started/tutorial.md',
  'docs/guides/recipes.md',
];

describe('the manual', { skip: missingTools('curl', 'python3') }, () => {
  let node: TestNode;
  before(async () => {
    node = await TestNode.start({ now: '2030-03-04T08:00:00Z' });
  });
  beforeEach(() => node.reset());
  after(() => node.stop());

  for (const guide of SANDBOX_GUIDES) {
    it(`shows the real output in the guide to ${guide}`, async (t) => {
      const shell = await ManualShell.start(node.url);
      t.after(() => shell.stop());
      const pages = ['docs/getting-started/sandbox.md', `docs/guides/${guide}.md`];
      for (const { commands, shown } of pages.flatMap(recipes)) {
        await shell.run(commands);
        assert.ok(matches(shown, shell.printed), `${commands}should print\n${shown}but printed\n${shell.printed}`);
      }
    });
  }

  it('shows the real output of the migrated task', async (t) => {
    const shell = await ManualShell.start(node.url);
    t.after(() => shell.stop());
    for (const { commands } of recipes('docs/getting-started/migrating.md')) await shell.run(commands);
    await shell.run('node report.mjs', () => node.advance('100ms'));
    assert.equal(shell.printed, 'Wrote march.pdf\n');
  });

  for (const page of REAL_TIME_PAGES) {
    it(`shows the real output in ${page}`, async (t) => {
      const shell = await ManualShell.start(node.url);
      t.after(() => shell.stop());
      const tick = () => node.advance('100ms');
      for (const { commands, shown } of recipes(page)) {
        // TutorialIT follows the tutorial in these languages.
        if (/^# (Python|Java)\n/.test(commands)) continue;
        await shell.run(commands, tick, () => matches(shown, shell.printed));
        // An advance waits for running handlers, as a reader does before the next step.
        await tick();
      }
    });
  }
});
