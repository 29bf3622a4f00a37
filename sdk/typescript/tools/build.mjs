// Builds the package's files into the directory that the argument names: ES modules, and CommonJS in `cjs/`.

import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { URL, fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const sdk = fileURLToPath(new URL('..', import.meta.url));
const output = resolve(process.argv[2]);
const commonJs = join(output, 'cjs');
if (basename(output) !== 'dist') throw new Error(`${output} would be replaced, so it must be named dist`);

rmSync(output, { recursive: true, force: true });
const compiler = join(sdk, 'node_modules/@typescript/native/bin/tsc');
execFileSync(process.execPath, [compiler, '-p', join(sdk, 'tsconfig.build.json'), '--outDir', output], {
  stdio: 'inherit',
});
for (const name of readdirSync(output, { recursive: true })) {
  if (name.endsWith('.d.ts')) cpSync(join(output, name), join(commonJs, name));
}

/** The other entry points take their classes from the main one, so that `instanceof` works across them. */
const sharedClasses = {
  name: 'shared-classes',
  setup(bundler) {
    bundler.onResolve({ filter: /^\.+\/(index|errors)\.js$/ }, () => ({ path: './index.js', external: true }));
  },
};

// @noble has only ES modules, which Jest cannot load by default. The CommonJS files therefore contain it.
const options = {
  absWorkingDir: sdk,
  outdir: commonJs,
  bundle: true,
  format: 'cjs',
  platform: 'node',
  target: 'es2020',
};
await build({ ...options, entryPoints: ['src/index.ts'] });
await build({ ...options, entryPoints: ['src/node.ts', 'src/testing.ts'], plugins: [sharedClasses] });
for (const name of ['ciphers', 'curves', 'hashes']) {
  writeFileSync(
    join(commonJs, `LICENSE-noble-${name}`),
    readFileSync(join(sdk, 'node_modules/@noble', name, 'LICENSE')),
  );
}

writeFileSync(join(output, 'package.json'), '{ "type": "module", "sideEffects": false }\n');
writeFileSync(join(commonJs, 'package.json'), '{ "type": "commonjs" }\n');
cpSync(join(dirname(dirname(sdk)), 'LICENSE'), join(output, 'LICENSE'));
