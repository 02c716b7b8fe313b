/// Support for the tests that compare the working tree with a release.
package io.scheduleddb.testkit.releases;
