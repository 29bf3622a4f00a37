export { activate, activateTwice, chooseFile, enterText, tick } from './actions.ts';
export * from './browser.ts';
export * from './fixtures.ts';
export * from './network.ts';
export { checkIfNew, checkScreen, eventually, readQr } from './screen.ts';
export { SCREENSHOTS } from './settings.ts';
