/**
 * Replays the steps and waits of resumable jobs. Not part of the API.
 *
 * <p>{@link HandlerPass} is the entry point. All mutable state of a pass is guarded by the lock of
 * its {@link PassState}, which is never held during a request or the work of a step. Nothing
 * outlives a pass except what the server stores.
 */
package io.scheduleddb.client.replay;
