// The linter of all JavaScript here: the shell around the page, the browser tests, the bench, and the
// exercises. It runs from the root:
//
//   e2e/node_modules/.bin/eslint --config e2e/eslint.config.mjs --max-warnings 0 web/shell e2e crates

import js from "@eslint/js";
import globals from "globals";

const HANDLERS = "^(onStart|onMessage|onTimer|onRequest|report)$";
const SANDBOX_GLOBALS = ["console", "structuredClone", "setTimeout", "setInterval", "clearTimeout", "clearInterval"];
const LIBRARY_GLOBALS = [...SANDBOX_GLOBALS, "setImmediate", "clearImmediate", "performance"];

export default [
  { ignores: ["**/node_modules/", "e2e/out/", "crates/**/tests/"] },
  js.configs.recommended,
  {
    rules: {
      curly: "error",
      eqeqeq: "error",
      "no-implicit-globals": "error",
      "no-unused-vars": ["error", { argsIgnorePattern: "^_", ignoreRestSiblings: true }],
      "no-var": "error",
      "object-shorthand": "error",
      "prefer-const": ["error", { destructuring: "all" }],
    },
  },
  { files: ["web/shell/{boot,downloads,embed,first-picture,first-steps,offline,own-nodes,request,watch}.js", "crates/views/publish/assets/*.js"], languageOptions: { globals: globals.browser } },
  { files: ["web/shell/{engine,parts,search,service-worker}.js"], languageOptions: { globals: globals.worker } },
  // A node is a script whose handlers the sandbox calls, with arguments that a starter may need and its solution not.
  {
    files: ["crates/systems/javascript/{exercises,lessons}/**/*.js"],
    languageOptions: {
      sourceType: "script",
      globals: Object.fromEntries(SANDBOX_GLOBALS.map((name) => [name, "readonly"])),
    },
    rules: { "no-implicit-globals": "off", "no-unused-vars": ["error", { args: "none", varsIgnorePattern: HANDLERS }] },
  },
  { files: ["crates/systems/javascript/lessons/**/*.problem.js"], languageOptions: { globals: { problem: "readonly" } } },
  { files: ["crates/systems/javascript/core/problem/*.js"], languageOptions: { sourceType: "commonjs" } },
  // Node.js's modules, as the sandbox provides them.
  {
    files: ["crates/systems/javascript/engine/library/*.js"],
    languageOptions: {
      sourceType: "commonjs",
      globals: Object.fromEntries(LIBRARY_GLOBALS.map((name) => [name, "readonly"])),
    },
  },
  // What a test hands to the page runs there.
  { files: ["e2e/**", "crates/tools/bench/node/**"], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
];
