import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** The path of a file of this SDK. Compiled tests are two levels below its directory. */
export const sdkPath = (name: string): string => fileURLToPath(new URL(`../../${name}`, import.meta.url));

export const readText = (name: string): string => readFileSync(sdkPath(name), 'utf8');
