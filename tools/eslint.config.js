// What tools/lint asks of JavaScript: the recommended rules of eslint, for Node.js.
'use strict';
const { configs } = require('@eslint/js');
const globals = require('globals');

module.exports = [
    configs.recommended,
    { languageOptions: { globals: globals.node } },
    { files: ['**/*.js'], languageOptions: { sourceType: 'commonjs' } },
    { files: ['node/http_port/page/**'], languageOptions: { globals: globals.browser } },
];
