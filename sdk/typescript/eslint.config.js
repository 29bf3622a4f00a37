import js from '@eslint/js';
import { defineConfig } from 'eslint/config';
import typescript from 'typescript-eslint';

export default defineConfig(
  { ignores: ['build/', 'dist/', 'src/generated/'] },
  js.configs.recommended,
  { rules: { eqeqeq: 'error', 'max-len': ['error', 120] } },
  { files: ['examples/**'], languageOptions: { globals: { console: 'readonly' } } },
  {
    files: ['examples/*.test.js'],
    languageOptions: {
      sourceType: 'commonjs',
      globals: { afterAll: 'readonly', beforeAll: 'readonly', expect: 'readonly', test: 'readonly' },
    },
  },
  {
    files: ['**/*.ts'],
    extends: [typescript.configs.strictTypeChecked],
    languageOptions: { parserOptions: { project: true, tsconfigRootDir: import.meta.dirname } },
    rules: {
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
      // The test runner awaits the promises that its functions return.
      '@typescript-eslint/no-floating-promises': [
        'error',
        { allowForKnownSafeCalls: [{ from: 'package', package: 'node:test', name: 'test' }] },
      ],
    },
  },
);
