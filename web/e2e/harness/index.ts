export * from './browser.ts';
export * from './fixtures.ts';
export * from './network.ts';
export { checkScreen, eventually, readQr } from './screen.ts';
