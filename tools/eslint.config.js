// What tools/lint asks of JavaScript and TypeScript: the recommended rules of eslint, for Node.js.
// The tests check the types, because they compile the TypeScript.
'use strict';
const { configs } = require('@eslint/js');
const globals = require('globals');
const typescript = require('typescript-eslint');

module.exports = [
    configs.recommended,
    ...typescript.configs.recommended.map((config) => ({ ...config, files: ['**/*.ts', '**/*.mts'] })),
    { languageOptions: { globals: globals.node } },
    { files: ['**/*.js'], languageOptions: { sourceType: 'commonjs' } },
    { files: ['node/http_port/page/**'], languageOptions: { globals: globals.browser } },
];
