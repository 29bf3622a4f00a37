// Steps for the tests that begin at the start page. Each has a `syndic-node dev` of its own.
import type { Locator, Page } from 'playwright-core';
import { type DevNode, startDevNode } from './harness/dev-node.ts';
import { browserTest, network, type Open } from './harness/index.ts';

/** Two files can run at the same time, so each needs its own `portOffset`. */
export function startTest(
  name: string,
  body: (open: Open, start: (...options: string[]) => Promise<DevNode>) => Promise<void>,
  portOffset = 40,
) {
  browserTest(name, async ({ open }) => {
    let node: DevNode | undefined;
    // A further network replaces the first on its port.
    const start = async (...options: string[]) => {
      await node?.stop();
      const port = node ? new URL(node.url).port : String(Number(process.env.SYNDIC_BASE_PORT) + portOffset || 0);
      return (node = await startDevNode(network.programs, '--port', port, ...options));
    };
    await body(open, start).finally(() => node?.stop());
  });
}

export const link = (page: Page, name: string | RegExp): Locator => page.getByRole('link', { name });

export async function newTab(control: Locator): Promise<Page> {
  const [tab] = await Promise.all([control.page().context().waitForEvent('page'), control.click()]);
  return tab;
}
