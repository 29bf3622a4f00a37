import { useLoad } from './hooks.ts';
import { defineMessages } from './i18n.ts';
import { isLoopback } from './profile.ts';

export const startWords = defineMessages({ title: 'Start page' }, { title: '起始页' });

interface TestNetwork {
  operator_key_path: string;
}

async function load(): Promise<TestNetwork | undefined> {
  const response = isLoopback() ? await fetch('/start/network') : undefined;
  return response?.ok ? ((await response.json()) as TestNetwork) : undefined;
}

/** Defined if this listener has a start page. */
export const useTestNetwork = (): TestNetwork | undefined => useLoad(load, []).data;
