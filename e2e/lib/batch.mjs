// Runs the tests of the files that are named on the command line, in this one process.

import { pathToFileURL } from "node:url";

for (const file of process.argv.slice(2)) {
  await import(pathToFileURL(file).href);
}
