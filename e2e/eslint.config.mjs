// The linter of all JavaScript here: the shell around the page, the browser tests, the bench. It runs from the root:
//
//   e2e/node_modules/.bin/eslint --config e2e/eslint.config.mjs --max-warnings 0 web/shell e2e crates/tools/bench/node

import js from "@eslint/js";
import globals from "globals";

export default [
  { ignores: ["**/node_modules/", "e2e/out/"] },
  js.configs.recommended,
  {
    rules: {
      curly: "error",
      eqeqeq: "error",
      "no-implicit-globals": "error",
      "no-unused-vars": ["error", { argsIgnorePattern: "^_" }],
      "no-var": "error",
      "object-shorthand": "error",
      "prefer-const": ["error", { destructuring: "all" }],
    },
  },
  { files: ["web/shell/{boot,downloads}.js"], languageOptions: { globals: globals.browser } },
  { files: ["web/shell/{parts,search}.js"], languageOptions: { globals: globals.worker } },
  // What a test hands to the page runs there.
  { files: ["e2e/**", "crates/tools/bench/node/**"], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
