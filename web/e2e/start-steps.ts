// Steps for the tests that begin at the start page. Each has a `syndic-node dev` of its own.
import assert from 'node:assert/strict';
import type { Frame, Locator, Page } from 'playwright-core';
import { type DevNode, startDevNode } from './harness/dev-node.ts';
import { browserTest, eventually, network, type Open } from './harness/index.ts';

/** Several files can run at the same time, so each needs its own `portOffset`. */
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

export const link = (page: Page | Frame, name: string | RegExp): Locator => page.getByRole('link', { name });

export async function newTab(control: Locator): Promise<Page> {
  const [tab] = await Promise.all([control.page().context().waitForEvent('page'), control.click()]);
  return tab;
}

/** Where a link of the start page leads: it signs a role in, and continues at `target`. */
export async function roleAddress(node: DevNode, role: string, target = ''): Promise<string> {
  const { chain } = await node.api.status();
  return `${node.url}/start/${chain.slice(0, 8)}-${role}/start${target && `#${target}`}`;
}

/** One of the start page's two devices, once its role is signed in. */
export const device = (page: Page, name: 'till' | 'customer'): Promise<Frame> =>
  eventually(() => {
    const frame = page.frame({ name });
    assert.ok(frame && /\/(cashier|wallet)\b/.test(frame.url()), `the ${name} shows ${String(frame?.url())}`);
    return frame;
  });
