// The parts of the htm and Preact bundle that the dashboard uses. Maven adds the bundle to the dashboard's files.

/** A value in a template. The compiler can't see which attribute a function is for, so its parameter is unchecked. */
// biome-ignore lint/suspicious/noExplicitAny: see above
type TemplateValue = ((argument: any) => unknown) | NonNullable<unknown> | null | undefined;

export function html(strings: TemplateStringsArray, ...values: TemplateValue[]): View;
export function render(view: View, parent: Element): void;
export function useState<T>(initial: T | (() => T)): [T, (next: T | ((current: T) => T)) => void];
export function useEffect(effect: () => unknown, inputs?: unknown[]): void;
export function useLayoutEffect(effect: () => unknown, inputs?: unknown[]): void;
export function useMemo<T>(compute: () => T, inputs: unknown[]): T;
export function useRef<T>(initial: T): { current: T };
export function useErrorBoundary(onError: (error: Error) => void): [Error | undefined, () => void];
