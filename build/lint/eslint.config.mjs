import js from '@eslint/js';
import globals from 'globals';
import typescript from 'typescript-eslint';

const pages = ['**/src/main/resources/**/*.js', 'build/site/static/**'];

export default [
  js.configs.recommended,
  ...typescript.configs.strict.map(config => ({ ...config, files: ['**/*.ts', '**/*.mts'] })),
  { files: pages, languageOptions: { globals: globals.browser } },
  { ignores: pages, languageOptions: { globals: globals.node } },
];
