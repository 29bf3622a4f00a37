import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { isTransient } from './errors.ts';
import { ledgerNow } from './ledger.ts';
import type { Observable } from './observable.ts';

export function useObservable<T>(observable: Observable<T>): T {
  const [, setValue] = useState(observable.value);
  useLayoutEffect(() => {
    setValue(() => observable.value);
    return observable.subscribe((value) => setValue(() => value));
  }, [observable]);
  return observable.value;
}

export interface Load<T> {
  data?: T;
  error?: unknown;
  loading: boolean;
  reload: () => void;
}

interface Refresh<T> {
  every?: number;
  /** Ends the refreshing. */
  until?: (data: T) => boolean;
}

const RETRY_AFTER = 2000;
const isSame = (left: unknown[], right: unknown[]): boolean =>
  left.length === right.length && left.every((value, index) => Object.is(value, right[index]));

/**
 * Loads data, and again when `inputs` change or `every` milliseconds after each load. Data for other inputs is never
 * returned. A refresh that fails for a lost connection keeps the data and is retried.
 */
export function useLoad<T>(load: () => Promise<T>, inputs: unknown[], { every, until }: Refresh<T> = {}): Load<T> {
  const [state, setState] = useState<{ inputs: unknown[]; data?: T; error?: unknown }>();
  const [round, setRound] = useState(0);
  const latest = useRef(load);
  latest.current = load;
  useLayoutEffect(() => {
    let isCurrent = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const schedule = (delay: number | undefined): void => {
      if (delay !== undefined) timer = setTimeout(() => (document.hidden ? schedule(500) : void run()), delay);
    };
    const run = async (): Promise<void> => {
      try {
        const data = await latest.current();
        if (!isCurrent) return;
        setState({ inputs, data });
        if (!until?.(data)) schedule(every);
      } catch (error) {
        if (!isCurrent) return;
        setState((old) => {
          const data = old && isSame(old.inputs, inputs) ? old.data : undefined;
          return { inputs, data, error: data !== undefined && isTransient(error) ? undefined : error };
        });
        schedule(isTransient(error) ? RETRY_AFTER : every);
      }
    };
    void run();
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [...inputs, round, every]);
  const reload = useCallback(() => setRound((old) => old + 1), []);
  const current = state && isSame(state.inputs, inputs) ? state : undefined;
  return { data: current?.data, error: current?.error, loading: !current, reload };
}

export interface Action<Arguments extends unknown[]> {
  run: (...parameters: Arguments) => void;
  busy: boolean;
  error?: unknown;
  clear: () => void;
}

/** Runs what a button does. Calls are ignored while it runs, even before the next render. */
export function useAction<Arguments extends unknown[]>(act: (...parameters: Arguments) => unknown): Action<Arguments> {
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({ busy: false });
  const isRunning = useRef(false);
  const perform = async (parameters: Arguments): Promise<void> => {
    if (isRunning.current) return;
    isRunning.current = true;
    setState({ busy: true });
    try {
      await act(...parameters);
      setState({ busy: false });
    } catch (error) {
      setState({ busy: false, error });
    } finally {
      isRunning.current = false;
    }
  };
  return {
    ...state,
    run: (...parameters) => void perform(parameters),
    clear: () => setState(({ busy }) => ({ busy })),
  };
}

/** The ledger's time, updated at an interval. */
export function useNow(every = 1000): number {
  const [, setTicks] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTicks((ticks) => ticks + 1), every);
    return () => clearInterval(timer);
  }, [every]);
  return ledgerNow();
}

export const currentRoute = (): string => (location.hash.startsWith('#/') ? location.hash.slice(2) : '');

function go(route: string, { replace = false } = {}): void {
  history[replace ? 'replaceState' : 'pushState'](null, '', route ? `#/${route}` : location.pathname);
  dispatchEvent(new PopStateEvent('popstate'));
  scrollTo(0, 0);
}

/** The screen's name in the fragment, so that the back button and a reload work. */
export function useRoute(): [route: string, go: typeof go] {
  const [route, setRoute] = useState(currentRoute);
  useLayoutEffect(() => {
    const update = (): void => setRoute(currentRoute());
    const events = ['popstate', 'hashchange'];
    for (const event of events) addEventListener(event, update);
    update();
    return () => events.forEach((event) => removeEventListener(event, update));
  }, []);
  return [route, go];
}

let lastId = 0;

/** An id that is unique in the document. */
export const useElementId = (): string => useState(() => `element-${++lastId}`)[0];

/** The last value that was defined, so that a refresh does not empty the screen. */
export function useLatest<T>(value: T | undefined): T | undefined {
  const latest = useRef(value);
  if (value !== undefined) latest.current = value;
  return latest.current;
}
