package io.scheduleddb.spring;

import io.scheduleddb.client.WorkHandler;

/** Wraps handlers. This keeps the worker independent of Micrometer, which is optional. */
interface HandlerDecorator {
  WorkHandler decorate(String name, WorkHandler handler);
}
