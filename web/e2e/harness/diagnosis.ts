// Records what goes wrong on a device, and describes its pages when a test fails.
import type { BrowserContext, Page, Response } from 'playwright-core';
import { visibleText } from './in-browser.ts';

const RESPONSES_MAX = 10;
const TEXT_MAX = 4000;

interface Log {
  /** Each of these fails the test when it ends. All devices of a test share the list. */
  faults: string[];
  /** The latest error responses. Pages expect some, so they only help to explain a failure. */
  responses: Map<string, Response>;
}

const logs = new WeakMap<BrowserContext, Log>();

export function watch(context: BrowserContext, faults: string[], origins: string[] = []): void {
  const responses = new Map<string, Response>();
  logs.set(context, { faults, responses });
  context.on('weberror', (event) => faults.push(`page error: ${event.error().stack ?? event.error().message}`));
  context.on('console', (message) => {
    // Chromium logs every failed request, such as a 404 that the page expects.
    const isFault = message.type() === 'error' && !message.text().startsWith('Failed to load resource');
    if (isFault) faults.push(`console error: ${message.text()}`);
  });
  context.on('request', (request) => {
    if (request.serviceWorker() || request.isNavigationRequest()) return;
    const isForeign = ![new URL(request.frame().url()).origin, ...origins].includes(new URL(request.url()).origin);
    if (isForeign) faults.push(`request to another origin: ${request.url()}`);
  });
  context.on('response', (response) => {
    if (response.status() < 400) return;
    const name = `${response.request().method()} ${response.url()}`;
    responses.delete(name);
    responses.set(name, response);
    for (const old of [...responses.keys()].slice(0, -RESPONSES_MAX)) responses.delete(old);
  });
}

/** Fails the test when it ends, so that one run shows all such faults. */
export function reportFault(page: Page, fault: string): void {
  const log = logs.get(page.context());
  if (!log) throw new Error(fault);
  log.faults.push(fault);
}

/** A page that hangs must not keep the failure from being reported. */
const orUnreadable = (reading: Promise<string>): Promise<string> =>
  new Promise((resolve) => {
    setTimeout(resolve, 5000, '(unreadable)').unref();
    reading.then(resolve, () => resolve('(unreadable)'));
  });

/** The visible text of each of a device's pages, and its latest error responses. */
export function describeDevice(context: BrowserContext): Promise<string[]> {
  const frames = context.pages().flatMap((page) => page.frames());
  const pages = frames.map(async (frame) => {
    const text = await orUnreadable(frame.evaluate(visibleText));
    return `${frame.url()} shows: ${text.replace(/\s*\n\s*/g, ' | ').slice(0, TEXT_MAX)}`;
  });
  if (pages.length === 0) return Promise.resolve([]);
  const responses = [...(logs.get(context)?.responses ?? [])].map(async ([name, response]) => {
    const body = await orUnreadable(response.text());
    return `  ${response.status()} for ${name}: ${body.slice(0, 300)}`;
  });
  return Promise.all([...pages, ...responses]);
}
