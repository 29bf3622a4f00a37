import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type axe from 'axe-core';
import type { BrowserContext, Locator, Page } from 'playwright-core';
import decodeQR from 'qr/decode.js';
import { reportFault } from './diagnosis.ts';
import { horizontalOverflow, screenIdentity } from './in-browser.ts';
import { SCREENSHOTS, STEP_TIMEOUT } from './settings.ts';

const AXE_SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** The screens that have been checked on the devices that check every screen. */
export interface Tour {
  /** Begins the names of the screenshots. */
  name: string;
  checked: Set<string>;
}

const tours = new WeakMap<BrowserContext, Tour>();

export const joinTour = (context: BrowserContext, tour: Tour): void => void tours.set(context, tour);

export async function saveScreenshot(page: Page, name: string): Promise<void> {
  if (!SCREENSHOTS) return;
  // What is fixed to the screen would be in the middle of a longer picture.
  const fullPage = (await page.locator('dialog[open]').count()) === 0;
  await page.screenshot({ path: join(SCREENSHOTS, `${name.replace(/[^\p{L}\p{N}]+/gu, '-')}.png`), fullPage });
}

/** Runs in the browser. */
async function seriousViolations(): Promise<string[]> {
  const engine = (window as unknown as { axe: typeof axe & { _audit: { rules: axe.Rule[] } } }).axe;
  // A rule's impact is fixed, so the lesser rules cannot find anything that counts here.
  const lesser = engine._audit.rules.filter(
    ({ id, impact }) => id !== 'skip-link' && (impact === 'minor' || impact === 'moderate'),
  );
  const { violations } = await engine.run({
    // Preloading would fetch style sheets in a way that the pages' policy forbids.
    preload: false,
    resultTypes: ['violations'],
    rules: Object.fromEntries(lesser.map(({ id }) => [id, { enabled: false }])),
  });
  return violations
    .filter(({ id, impact }) => id === 'skip-link' || impact === 'serious' || impact === 'critical')
    .flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html}: ${node.failureSummary ?? ''}`));
}

/** Checks that a screen has no serious accessibility violation and fits its width. Faults fail the test at its end. */
export async function checkScreen(page: Page, name: string): Promise<void> {
  const tour = tours.get(page.context());
  if (tour) tour.checked.add(await page.evaluate(screenIdentity));
  await saveScreenshot(page, name);
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(`${AXE_SOURCE}\n;undefined`);
  for (const violation of await page.evaluate(seriousViolations)) reportFault(page, `${name} violates ${violation}`);
  const overflow = await page.evaluate(horizontalOverflow, page.viewportSize()?.width ?? 0);
  if (overflow > 0) reportFault(page, `${name} is ${overflow} pixels too wide`);
}

/** Checks the screen if the device is on a tour that has not checked it yet. Waits for `control` first. */
export async function checkIfNew(page: Page, control?: Locator): Promise<void> {
  const tour = tours.get(page.context());
  if (!tour) return;
  await control?.waitFor();
  const screen = await page.evaluate(screenIdentity);
  if (tour.checked.has(screen)) return;
  tour.checked.add(screen);
  await checkScreen(page, `${tour.name}-${String(tour.checked.size).padStart(2, '0')}-${screen.slice(0, 50).trim()}`);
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
export async function eventually<T>(check: () => Promise<T> | T, timeout = STEP_TIMEOUT): Promise<T> {
  for (const deadline = Date.now() + timeout; ; await sleep(100)) {
    try {
      return await check();
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
  }
}
