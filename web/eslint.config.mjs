import js from '@eslint/js';
import hooks from 'eslint-plugin-react-hooks';
import { defineConfig } from 'eslint/config';
import typescript from 'typescript-eslint';

const tooNew = 'Chrome 86 does not have this.';

export default defineConfig(
  { ignores: ['dist', '.cache'] },
  js.configs.recommended,
  { files: ['**/*.mjs'], languageOptions: { globals: { console: 'readonly', process: 'readonly', URL: 'readonly' } } },
  {
    files: ['**/*.ts', '**/*.tsx'],
    extends: [typescript.configs.recommendedTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
    plugins: { 'react-hooks': hooks },
    rules: {
      eqeqeq: 'error',
      'react-hooks/rules-of-hooks': 'error',
      '@typescript-eslint/no-floating-promises': [
        'error',
        { allowForKnownSafeCalls: [{ from: 'package', package: 'node:test', name: ['test', 'describe', 'it'] }] },
      ],
    },
  },
  {
    files: ['app/**'],
    rules: {
      'no-restricted-globals': ['error', { name: 'structuredClone', message: tooNew }, 'Buffer', 'process'],
      'no-restricted-properties': [
        'error',
        { object: 'Object', property: 'hasOwn', message: tooNew },
        { object: 'crypto', property: 'randomUUID', message: tooNew },
        { object: 'AbortSignal', property: 'timeout', message: tooNew },
        { object: 'AbortSignal', property: 'any', message: tooNew },
        { property: 'innerHTML', message: 'Text from users must stay text.' },
      ],
      'no-restricted-syntax': [
        'error',
        { selector: 'CallExpression > MemberExpression.callee[property.name="at"]', message: tooNew },
        { selector: 'JSXAttribute[name.name="dangerouslySetInnerHTML"]', message: 'Text from users must stay text.' },
        { selector: 'JSXAttribute[name.name="style"] > Literal', message: 'Use a class or a style object.' },
      ],
    },
  },
);
