// Generates the types of the HTTP API from its OpenAPI description. With --check, fails if they are stale.

import { readFileSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { URL } from 'node:url';
import openapiTS, { astToString } from 'openapi-typescript';

const HEADER = '// Generated from docs/reference/openapi.json by `npm run generate`. Do not edit.\n\n';

const description = JSON.parse(readFileSync(new URL('../../../docs/reference/openapi.json', import.meta.url), 'utf8'));
// This model has the fields of every instruction. As a subtype of `Instruction` it would get a second, wrong `kind`.
delete description.components.schemas.InstructionFields.allOf;

/** The routes whose `next` is passed in another parameter than `after`. */
function pagination() {
  const lines = Object.entries(description.paths).flatMap(([path, { get }]) => {
    const model = get?.responses[200]?.content?.['application/json']?.schema.$ref?.split('/').pop();
    if (!description.components.schemas[model]?.properties?.next) return [];
    const parameter = ['after', 'before', 'from'].find((name) => get.parameters.some((each) => each.name === name));
    if (!parameter) throw new Error(`${path} returns a cursor, but has no parameter for it`);
    return parameter === 'after' ? [] : `  '${path}': '${parameter}',\n`;
  });
  const comment = '/** The query parameter that takes the `next` of a page, where it is not `after`. */\n';
  return `${comment}export const CURSOR_PARAMETERS: Partial<Record<string, string>> = {\n${lines.join('')}};\n`;
}

const files = {
  'pagination.ts': pagination(),
  'http.ts': astToString(await openapiTS(description, { defaultNonNullable: false })),
};

for (const [name, text] of Object.entries(files)) {
  const file = new URL(`../src/generated/${name}`, import.meta.url);
  if (!process.argv.includes('--check')) {
    writeFileSync(file, HEADER + text);
  } else if (readFileSync(file, 'utf8') !== HEADER + text) {
    process.stderr.write(`error: src/generated/${name} is out of date; run \`npm run generate\` in sdk/typescript\n`);
    process.exitCode = 1;
  }
}
