import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import axe from 'axe-core';
import type { Locator, Page } from 'playwright-core';
import decodeQR from 'qr/decode.js';
import { horizontalOverflow } from './in-browser.ts';

export async function saveScreenshot(page: Page, name: string): Promise<void> {
  const directory = process.env.SYNDIC_SCREENSHOTS;
  if (!directory) return;
  // What is fixed to the screen would be in the middle of a longer picture.
  const fullPage = (await page.locator('dialog[open]').count()) === 0;
  await page.screenshot({ path: join(directory, `${name}.png`), fullPage });
}

/** Checks that a screen has no serious accessibility violation and fits its width. */
export async function checkScreen(page: Page, name: string): Promise<void> {
  await saveScreenshot(page, name);
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  const violations = await page.evaluate(async () => {
    // Preloading would fetch style sheets in a way that the pages' policy forbids.
    const results = await (window as unknown as { axe: typeof axe }).axe.run({
      preload: false,
      resultTypes: ['violations'],
    });
    return results.violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html}: ${node.failureSummary ?? ''}`));
  });
  assert.deepEqual(violations, [], `${name} has accessibility violations:\n${violations.join('\n')}`);
  assert.equal(await page.evaluate(horizontalOverflow, page.viewportSize()?.width ?? 0), 0, `${name} is too wide`);
}

/** Reads a QR code from a picture of the element, as a camera would see it. */
export async function readQr(element: Locator): Promise<string> {
  const png = (await element.screenshot()).toString('base64');
  const { width, height, pixels } = await element.page().evaluate(async (source) => {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${source}` });
    await image.decode();
    const { width, height } = image;
    const context = new OffscreenCanvas(width, height).getContext('2d') as OffscreenCanvasRenderingContext2D;
    context.drawImage(image, 0, 0);
    const bytes = context.getImageData(0, 0, width, height).data;
    return { width, height, pixels: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')) };
  }, png);
  return decodeQR({ width, height, data: Buffer.from(pixels, 'base64') }, { effort: Infinity, timeLimit: Infinity });
}

/** Repeats a check until it passes. */
export async function eventually<T>(check: () => Promise<T> | T, timeout = 60_000): Promise<T> {
  for (const deadline = Date.now() + timeout; ; await sleep(100)) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}
