// The suites share one process, so that the release is staged once, while npm downloads the other packages.
import { after, describe } from 'node:test';
import { jarTests } from './jar.mjs';
import { mavenTests } from './maven.mjs';
import { npmTests } from './npm.mjs';
import { pythonTests } from './python.mjs';
import { releaseTests } from './release.mjs';
import { siteTests } from './site.mjs';
import { cleanUp } from './support.mjs';
import { threeServicesTests } from './three-services.mjs';

describe('installation', { concurrency: true }, () => {
  after(cleanUp);
  describe('the staged release', { concurrency: 1 }, releaseTests);
  describe('the site', { concurrency: 1 }, siteTests);
  describe('the portable jar', { concurrency: 1 }, jarTests);
  describe('the Maven repository', { concurrency: 1 }, () => {
    mavenTests();
    // Two builds must not download into one local repository at the same time.
    threeServicesTests();
  });
  describe('the npm package', { concurrency: 1 }, npmTests);
  describe('the Python package', { concurrency: 1 }, pythonTests);
});
