/**
 * Replays the steps and waits of resumable jobs. Not part of the API.
 *
 * <p>{@link HandlerPass} is the entry point. All mutable state of a pass is guarded by the lock of
 * its {@link PassState}, which is never held during a request or the work of a step.
 *
 * <p>Only the handler's thread and the branches of {@code all} can make calls, so the pass always
 * knows what each {@link Branch} is doing. A stored result returns at once. A call blocks if it
 * waits, if its step must be retried, or if it is new while the {@link History} is incomplete. Once
 * no branch can continue, the {@link PassDriver} chooses an {@link Ending}, and all branches
 * unwind.
 */
package io.scheduleddb.client.replay;
