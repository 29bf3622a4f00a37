// Lists the public names of the TypeScript SDK, or compiles programs against it, with the SDK's own tools.
//
//   node typescript.mjs names SDK_DIR
//   node typescript.mjs compile SDK_DIR PROGRAM OUTPUT [PROGRAM OUTPUT]...
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const [command, directory, ...files] = process.argv.slice(2);
const require = createRequire(join(directory, 'package.json'));
const ts = require('typescript');
const manifest = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));

// The source file of each path that the package exports.
const entries = Object.entries(manifest.exports).map(([path, target]) => [
  manifest.name + path.slice(1),
  join(directory, target.default.replace('dist/', 'src/').replace(/\.js$/, '.ts')),
]);
const options = {
  strict: true,
  skipLibCheck: true,
  noEmit: true,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.NodeNext,
  types: ['node'],
  typeRoots: [join(directory, 'node_modules/@types')],
  paths: Object.fromEntries(entries.map(([name, source]) => [name, [source]])),
};

function printNames() {
  const program = ts.createProgram(entries.map(([, source]) => source), options);
  const checker = program.getTypeChecker();
  const names = new Set();
  const isOwn = (declaration) => !declaration.getSourceFile().fileName.includes('node_modules');
  const isPublic = (declaration) =>
    !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Private) && !declaration.name?.getText().startsWith('#');

  function addModule(path, module) {
    for (const exported of checker.getExportsOfModule(module)) {
      const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
      const name = `${path}.${exported.name}`;
      if (symbol.flags & ts.SymbolFlags.Type) {
        names.add(`${name} (type)`);
        addMembers(name, checker.getDeclaredTypeOfSymbol(symbol));
      }
      // `export type` hides the value of a class.
      const isTypeOnly = exported.declarations?.some(ts.isTypeOnlyExportDeclaration);
      if (symbol.flags & ts.SymbolFlags.Value && !isTypeOnly) {
        names.add(`${name} (value)`);
        if (symbol.flags & ts.SymbolFlags.ValueModule) addModule(name, symbol);
        else if (symbol.flags & ts.SymbolFlags.Class) addMembers(`${name} static`, checker.getTypeOfSymbol(symbol));
      }
    }
  }

  // Adds the properties of a type, and for a union its literals and the properties of each variant.
  function addMembers(path, type) {
    if (type.isStringLiteral()) {
      names.add(`${path} = "${type.value}"`);
    } else if (type.isUnion()) {
      for (const variant of type.types) addMembers(path + tagOf(variant), variant);
    }
    // A union has the properties that all its variants have. A program reads those without narrowing it.
    if (!type.isStringLiteral()) {
      for (const property of type.getProperties()) {
        const declarations = property.declarations ?? [];
        if (!declarations.some((each) => isOwn(each) && isPublic(each))) continue;
        // The name of a symbol's property ends with a number that differs between runs.
        names.add(`${path}.${property.name.replace(/@\d+$/, '')}`);
      }
    }
  }

  function tagOf(variant) {
    const tags = ['type', 'state', 'subject', 'kind'].map((name) => variant.getProperty(name)).filter(Boolean);
    const tag = tags.map((property) => checker.getTypeOfSymbol(property)).find((type) => type.isStringLiteral());
    return tag ? `<${tag.value}>` : '';
  }

  for (const [name, source] of entries) addModule(name, checker.getSymbolAtLocation(program.getSourceFile(source)));
  console.log([...names].sort().join('\n'));
}

function compile() {
  // Each program is a module with a scope of its own, so all can share one reading of the SDK.
  const paths = files.filter((_, index) => index % 2 === 0);
  const program = ts.createProgram(paths, options);
  const sources = paths.map((path) => program.getSourceFile(path));
  // The SDK's own linter reports errors inside it.
  const errors = sources.flatMap((each) => [...program.getSyntacticDiagnostics(each), ...program.getSemanticDiagnostics(each)]);
  if (errors.length > 0) {
    console.error(ts.formatDiagnostics(errors, ts.createCompilerHost(options)));
    process.exitCode = 1;
    return;
  }
  const alias = Object.fromEntries(entries);
  for (const [index, path] of paths.entries()) {
    const outfile = files[2 * index + 1];
    require('esbuild').buildSync({ entryPoints: [path], outfile, alias, bundle: true, platform: 'node', format: 'esm' });
  }
}

({ names: printNames, compile })[command]();
