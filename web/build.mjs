// Builds the pages: `node build.mjs --out DIR [PAGE...]`. The same source always gives the same bytes.
import { build } from 'esbuild';
import { copyFile, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const root = dirname(fileURLToPath(import.meta.url));
const TITLES = {
  cashier: 'Till',
  explorer: 'Explorer',
  gift: 'A gift for you',
  merchant: 'Merchant desk',
  wallet: 'Wallet',
};

const html = (page) => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<meta name="format-detection" content="telephone=no">
<title>${TITLES[page]}</title>
<link rel="icon" href="pages/icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="pages/${page}.css">
<script type="module" src="pages/${page}.js"></script>
</head>
<body>
<div id="app"></div>
<noscript>This page needs JavaScript. <span lang="zh">请启用 JavaScript 后再打开此页面。</span></noscript>
</body>
</html>
`;

/** Resolves the SDK's dependencies here, so that a page has one copy of each. */
const sharedDependencies = {
  name: 'shared-dependencies',
  setup(bundler) {
    bundler.onResolve({ filter: /^@noble\// }, ({ path, kind, resolveDir }) =>
      resolveDir.startsWith(root) ? undefined : bundler.resolve(path, { kind, resolveDir: root }),
    );
  },
};

/** Each page is a bundle of its own, so that it loads only the code that it uses. Returns the bundled packages. */
async function buildPage(page, out) {
  const { outputFiles, metafile } = await build({
    absWorkingDir: root,
    entryPoints: { [page]: `app/${page}/main.tsx` },
    outdir: 'dist/pages',
    chunkNames: `${page}-[hash]`,
    bundle: true,
    splitting: true,
    format: 'esm',
    target: ['chrome86', 'safari15', 'firefox91'],
    charset: 'utf8',
    minify: true,
    legalComments: 'none',
    banner: { js: '/* Third-party licences: licenses.txt */' },
    plugins: [sharedDependencies],
    metafile: true,
    write: false,
    logLevel: 'warning',
  });
  for (const stale of await readdir(join(out, 'pages'))) {
    if (stale.startsWith(`${page}-`)) await rm(join(out, 'pages', stale));
  }
  for (const file of outputFiles) {
    const name = basename(file.path);
    // The page's style sheet already includes the styles of the parts that it loads later.
    if (name.endsWith('.js') || name === `${page}.css`) await writeFile(join(out, 'pages', name), file.contents);
  }
  await writeFile(join(out, `${page}.html`), html(page));
  return Object.values(metafile.outputs)
    .flatMap((output) => Object.keys(output.inputs))
    .flatMap((input) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(input) ?? []);
}

async function licenceNotices(packages) {
  const notices = new Set();
  for (const directory of [...new Set(packages)].sort().map((path) => join(root, path))) {
    const { name, version, license } = JSON.parse(await readFile(join(directory, 'package.json'), 'utf8'));
    const file = (await readdir(directory)).sort().find((entry) => /^licen[cs]e/i.test(entry));
    if (!file) throw new Error(`${name} has no licence file`);
    notices.add(`${name} ${version} (${license})\n\n${(await readFile(join(directory, file), 'utf8')).trim()}\n`);
  }
  return ['The pages include the following software.\n', ...notices].join(`\n${'-'.repeat(80)}\n`);
}

const { values, positionals } = parseArgs({ options: { out: { type: 'string' } }, allowPositionals: true });
if (!values.out || positionals.some((page) => !(page in TITLES))) {
  console.error(`usage: node build.mjs --out DIR [${Object.keys(TITLES).join('|')}...]`);
  process.exit(2);
}
const out = resolve(values.out);
await mkdir(join(out, 'pages'), { recursive: true });
const packages = [];
for (const page of positionals.length > 0 ? positionals : Object.keys(TITLES)) {
  try {
    packages.push(...(await buildPage(page, out)));
  } catch (error) {
    // esbuild has already printed its own errors.
    console.error(`cannot build the ${page} page${error.errors ? '' : `: ${error.message}`}`);
    process.exitCode = 1;
  }
}
await copyFile(join(root, 'app/shared/icon.svg'), join(out, 'pages/icon.svg'));
await writeFile(join(out, 'pages/licenses.txt'), await licenceNotices(packages));
