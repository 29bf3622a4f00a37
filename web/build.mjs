// Builds the pages: `node build.mjs --out DIR [PAGE...]`. The same source always gives the same bytes.
import { build } from 'esbuild';
import { createHash } from 'node:crypto';
import { copyFile, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';

const root = import.meta.dirname;
const TITLES = {
  cashier: 'Till',
  checkout: 'Checkout',
  console: 'Bank console',
  explorer: 'Explorer',
  gift: 'A gift for you',
  merchant: 'Merchant desk',
  start: 'Try Syndic',
  treasury: 'Treasury',
  wallet: 'Wallet',
};

/** What a chat shows for a link. Its crawler runs no script and does not know the reader's language. */
const PREVIEWS = {
  cashier: ['Till · 收银台', 'Take payments and redeem vouchers. 收款与核销卡券。'],
  checkout: ['Checkout · 在线付款', 'See what is asked, and pay with your wallet. 查看收款单，用卡包付款。'],
  console: ['Bank console · 银行控制台', 'For the staff of the bank. 供银行员工使用。'],
  explorer: ['Explorer · 账本浏览器', 'Look up transactions and verify proofs. 查询交易，验证凭证。'],
  gift: ['A gift for you · 送你一份礼物', 'Open it to claim it; no sign-up needed. 打开即可领取，无需注册。'],
  merchant: ['Merchant desk · 商家后台', 'Run campaigns and see your sales. 管理活动，查看销售。'],
  start: ['Try Syndic · 体验 Syndic', 'The start page of a test network. 测试网络的起始页。'],
  treasury: ['Treasury · 企业财务', 'Review and approve payments. 查看并审批付款。'],
  wallet: ['Wallet · 卡包', 'Open this link in your wallet. 在卡包中打开此链接。'],
};

const html = (page) => `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover">
<meta name="color-scheme" content="light dark">
<meta name="theme-color" content="">
<meta name="referrer" content="no-referrer">
<meta name="format-detection" content="telephone=no">
<title>${TITLES[page]}</title>
<meta property="og:title" content="${PREVIEWS[page][0]}">
<meta property="og:type" content="website">
<meta property="og:description" content="${PREVIEWS[page][1]}">
<meta name="description" content="${PREVIEWS[page][1]}">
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
    assetNames: `${page}-[hash]`,
    loader: { '.wasm': 'file' },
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
    if (!name.endsWith('.css') || name === `${page}.css`) await writeFile(join(out, 'pages', name), file.contents);
  }
  await writeFile(join(out, `${page}.html`), html(page));
  return Object.values(metafile.outputs)
    .flatMap((output) => Object.keys(output.inputs))
    .flatMap((input) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(input) ?? []);
}

/** The worker's text changes with its pages' files, which makes browsers install it again. */
async function writeServiceWorker(out) {
  const names = (await readdir(join(out, 'pages'))).sort();
  const version = createHash('sha256');
  const pages = {};
  for (const page of ['cashier', 'wallet']) {
    const own = names.filter((name) => name === 'icon.svg' || name.split(/[.-]/)[0] === page);
    pages[page] = [page, ...own.map((name) => `pages/${name}`)];
    version.update(html(page));
    for (const name of own) version.update(await readFile(join(out, 'pages', name)));
  }
  const head = `const PAGES = ${JSON.stringify(pages)};\nconst VERSION = '${version.digest('hex')}';\n`;
  await writeFile(join(out, 'service-worker.js'), head + (await readFile(join(root, 'service-worker.mjs'), 'utf8')));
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
await writeServiceWorker(out);
const readerNotices = await readFile(new URL('app/treasury/file/reader.wasm.licenses', import.meta.url), 'utf8');
await writeFile(join(out, 'pages/licenses.txt'), `${await licenceNotices(packages)}\n${readerNotices}`);
