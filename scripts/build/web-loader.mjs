// The web extension's entry point. In a browser, an extension can't `require` its own files, so this loader reads and
// links them.
import { Buffer } from 'node:buffer';
import path from 'node:path';

const vscode = require('vscode');

/** The modules that bundles can require. `crypto` is empty, because bcryptjs imports it but works without it. */
const modules = new Map(
  Object.entries({
    vscode,
    path,
    process,
    buffer: { Buffer },
    crypto: {},
  }).map(([name, exports]) => [name, { exports }]),
);
const globals = { process, setImmediate, clearImmediate, SWARMSCOPE_LESSONS };
const sources = new Map();

function load(wanted) {
  const name = wanted.replace('node:', '');
  if (!modules.has(name)) {
    const module = { exports: {} };
    modules.set(name, module);
    // The inner function lets a bundle declare variables with the same names as the injected globals.
    const text = `return function (module, exports, require) {${sources.get(name)}\n}\n//# sourceURL=${name}`;
    new Function(...Object.keys(globals), text)(...Object.values(globals))(module, module.exports, load);
  }
  return modules.get(name).exports;
}

let extension;

export async function activate(context) {
  const read = async ([name, file]) => {
    const bytes = await vscode.workspace.fs.readFile(vscode.Uri.joinPath(context.extensionUri, 'dist', file));
    sources.set(name, new TextDecoder().decode(bytes));
  };
  await Promise.all(Object.entries(SWARMSCOPE_FILES).map(read));
  extension = load('./extension.js');
  return extension.activate(context);
}

export const deactivate = () => extension?.deactivate();
