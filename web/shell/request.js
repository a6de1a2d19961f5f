// Requests the main module while the style sheet and `boot.js` are still on their way.
//
// A preload link would do that too, but Chromium then ignores the compiled code that it has kept from an earlier visit.

// Either script may run first.
window.synodProgram ??= fetch(document.currentScript?.dataset.url ?? "");
// `boot.js` reports a failure.
window.synodProgram.catch(() => {});
