import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { toHex } from '@syndic/sdk';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import encodeQR from 'qr';
import { removeMouse } from './actions.ts';
import { launchChromium } from './chromium.ts';
import { describeDevice, watch } from './diagnosis.ts';
import {
  type CameraWindow,
  installAnswerLoss,
  installCamera,
  removeModernFeatures,
  reportPolicyViolations,
} from './in-browser.ts';
import { network } from './network.ts';
import { joinTour, saveScreenshot, type Tour } from './screen.ts';
import { SCREENSHOTS, STEP_TIMEOUT } from './settings.ts';

const TEST_TIMEOUT = 600_000;

export interface OpenOptions {
  language?: 'en' | 'zh';
  /** Removes WebCrypto Ed25519, BarcodeDetector, Web Locks and the asynchronous clipboard. */
  legacyBrowser?: boolean;
  dark?: boolean;
  desktop?: boolean;
  /** The shared actions use the keyboard, and any use of a pointer fails the test. */
  keyboardOnly?: boolean;
  /** The shared actions check each screen that no device with the same tour has checked. */
  tour?: Tour;
  listener?: 'public' | 'protected' | 'loopback';
  /** Uses the public listener that is under a path prefix. */
  prefix?: boolean;
  /** Stores a key as the pages of release 0.1 did. */
  identity?: { account: string; seed: Uint8Array };
  localStorage?: Record<string, string>;
  /** Lets the wallet install its service worker. Chromium refuses one from the test network's TLS listeners. */
  serviceWorker?: boolean;
  /** The origins of other ledgers that the pages may ask. */
  origins?: string[];
  /** Runs in every tab before the page's own scripts. */
  initScript?: () => void;
}

export interface Device {
  page: Page;
  context: BrowserContext;
  newTab: (pathOrUrl: string) => Promise<Page>;
  /** Holds a QR code in front of the camera. An empty text takes it away. */
  showToCamera: (text: string, page?: Page) => Promise<void>;
  setOffline: (isOffline: boolean) => Promise<void>;
  /** Matching requests reach the node, but their responses are lost. Returns the function that ends this. */
  loseAnswers: (url: RegExp) => Promise<() => Promise<void>>;
}

export type Open = (pathOrUrl: string, options?: OpenOptions) => Promise<Device>;

let launching: Promise<Browser> | undefined;

const browser = (): Promise<Browser> => (launching ??= launchChromium());

after(async () => (await launching)?.close());

/** Serves the pages from a directory, with the Content Security Policy that the node sends. The brand is the node's. */
async function servePages(context: BrowserContext, directory: string, node = network.loopbackUrl): Promise<void> {
  const policyAt = async (url: string) => (await fetch(url)).headers.get('content-security-policy') ?? '';
  const [usual, treasury] = await Promise.all([policyAt(`${node}/gift`), policyAt(`${node}/treasury`)]);
  const pattern =
    /^https?:\/\/[^/]+(?:\/ledger|\/start\/[\w-]+)?\/(|gift|wallet|cashier|merchant|checkout|console|start|treasury|service-worker\.js|pages\/(?!brand\.json|logo)[\w.-]+)(?:[?#].*)?$/;
  await context.route(pattern, async (route) => {
    const url = route.request().url();
    const name = pattern.exec(url)?.[1] || 'explorer';
    const path = join(directory, name.includes('.') ? name : `${name}.html`);
    const contentType = name.endsWith('.js') ? 'text/javascript' : undefined;
    if (!existsSync(path)) return route.fulfill({ status: 404 });
    // The start page and its roles have policies of their own. A test may just have stopped their node.
    const isOfStart = !name.includes('.') && new URL(url).pathname.startsWith('/start');
    const policy = isOfStart ? await policyAt(url).catch(() => usual) : name === 'treasury' ? treasury : usual;
    await route.fulfill({ path, contentType, headers: { 'content-security-policy': policy } });
  });
}

function storedItems(url: URL, { identity, localStorage }: OpenOptions): { name: string; value: string }[] {
  const suffix = /\/(merchant|cashier)$/.exec(url.pathname)?.[0].replace('/', '.') ?? '';
  const key = identity && {
    [`syndic.key${suffix}`]: toHex(identity.seed),
    [`syndic.account${suffix}`]: identity.account,
  };
  return Object.entries({ ...key, ...localStorage }).map(([name, value]) => ({ name, value }));
}

async function newContext(url: URL, options: OpenOptions): Promise<BrowserContext> {
  const localStorage = storedItems(url, options);
  const context = await (
    await browser()
  ).newContext({
    viewport: options.desktop ? { width: 1280, height: 800 } : { width: 390, height: 844 },
    deviceScaleFactor: SCREENSHOTS && !options.desktop ? 1.5 : 1,
    hasTouch: !options.desktop,
    locale: options.language === 'zh' ? 'zh-CN' : 'en-GB',
    timezoneId: options.language === 'zh' ? 'Asia/Shanghai' : 'Europe/Dublin',
    colorScheme: options.dark ? 'dark' : 'light',
    reducedMotion: 'reduce',
    // The test network has its own certificate authority.
    ignoreHTTPSErrors: true,
    serviceWorkers: options.serviceWorker ? 'allow' : 'block',
    permissions: ['clipboard-read', 'clipboard-write', ...(process.env.SYNDIC_PAGES ? ['local-network-access'] : [])],
    // Playwright opens an extra page for each origin of a state, even if it stores nothing.
    storageState: { cookies: [], origins: localStorage.length > 0 ? [{ origin: url.origin, localStorage }] : [] },
  });
  context.setDefaultTimeout(STEP_TIMEOUT);
  await context.addInitScript(reportPolicyViolations);
  await context.addInitScript(installCamera);
  if (options.keyboardOnly) await removeMouse(context);
  if (options.tour) joinTour(context, options.tour);
  if (options.legacyBrowser) await context.addInitScript(removeModernFeatures);
  if (options.initScript) await context.addInitScript(options.initScript);
  if (process.env.SYNDIC_PAGES) await servePages(context, process.env.SYNDIC_PAGES, options.origins?.[0]);
  return context;
}

/** The browser still sends each request itself, so the node sees exactly what it would see otherwise. */
function answerLoser(context: BrowserContext): Device['loseAnswers'] {
  const patterns = new Set<RegExp>();
  let isInstalled = false;
  return async (pattern) => {
    patterns.add(pattern);
    if (!isInstalled) {
      isInstalled = true;
      await context.exposeFunction('isAnswerLost', (url: string) => [...patterns].some((lost) => lost.test(url)));
      await context.addInitScript(installAnswerLoss);
      await Promise.all(context.pages().map((page) => page.evaluate(installAnswerLoss)));
    }
    return () => Promise.resolve(void patterns.delete(pattern));
  };
}

async function openDevice(
  address: string,
  options: OpenOptions,
  started: (context: BrowserContext, origins?: string[]) => void,
): Promise<Device> {
  const base = options.prefix ? network.prefixedUrl : network[`${options.listener ?? 'public'}Url`];
  const urlOf = (path: string): URL => new URL(path.replace(/^\/|^explorer\b/, ''), `${base}/`);
  const context = await newContext(urlOf(address), options);
  started(context, options.origins);
  const newTab = async (path: string): Promise<Page> => {
    const tab = await context.newPage();
    await tab.goto(urlOf(path).href);
    return tab;
  };
  const page = await newTab(address);
  return {
    page,
    context,
    newTab,
    showToCamera: (text, tab = page) =>
      tab.evaluate((rows) => void ((window as CameraWindow).cameraPicture = rows), text ? encodeQR(text, 'raw') : []),
    setOffline: (isOffline) => context.setOffline(isOffline),
    loseAnswers: answerLoser(context),
  };
}

/** A test with browsers. It also fails on a page error, a violation of the policy or a request to another origin. */
export function browserTest(name: string, body: (tools: { open: Open }) => Promise<void>): void {
  test(name, { timeout: TEST_TIMEOUT }, async (report) => {
    const contexts: BrowserContext[] = [];
    const faults: string[] = [];
    const started = (context: BrowserContext, origins?: string[]): void => {
      contexts.push(context);
      watch(context, faults, origins);
    };
    try {
      await body({ open: (address, options = {}) => openDevice(address, options, started) });
      assert.ok(faults.length === 0, `all steps passed, but the pages had ${faults.length} faults`);
    } catch (error) {
      for (const fault of new Set(faults)) report.diagnostic(fault);
      for (const line of (await Promise.all(contexts.map(describeDevice))).flat()) report.diagnostic(line);
      for (const [index, page] of contexts.flatMap((context) => context.pages()).entries()) {
        await saveScreenshot(page, `failed-${name.replace(/\W+/g, '-').slice(0, 40)}-${index}`).catch(() => undefined);
      }
      throw error;
    } finally {
      await Promise.all(contexts.map((context) => context.close()));
    }
  });
}
