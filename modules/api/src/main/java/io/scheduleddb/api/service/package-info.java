/// The ports for all user-facing operations.
package io.scheduleddb.api.service;
