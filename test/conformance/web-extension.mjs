// The extension as a browser gets it: without Node, and with an editor that has just what is needed to open a swarm.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { root } from '../../scripts/lib.mjs';

/** Anything that is asked for: a function, a class and an object in one. */
const anything = new Proxy(class {}, {
  get: (_, name) => (typeof name === 'symbol' || name === 'then' ? undefined : name === 'prototype' ? {} : anything),
  set: () => true,
  apply: () => anything,
  construct: () => anything,
});

class Uri {
  constructor(path) {
    this.path = path;
  }
  toString = () => this.path;
  static joinPath = (uri, ...parts) => new Uri(path.posix.join(uri.path, ...parts));
}

function editor(files) {
  const given = new Map([
    ['Uri', Uri],
    ['l10n', { t: (text) => text }],
    [
      'workspace',
      {
        fs: {
          async readFile({ path: file }) {
            const found =
              files.get(file) ?? (file.startsWith('/extension/') && fs.readFileSync(file.replace('/extension', root)));
            if (!found) throw new Error('FileNotFound');
            return found;
          },
          writeFile: async ({ path: file }, bytes) => void files.set(file, bytes),
          readDirectory: async () => [],
        },
        getConfiguration: () => ({ get: () => undefined }),
        findFiles: async () => [],
        textDocuments: [],
        notebookDocuments: [],
      },
    ],
  ]);
  const others = (_, name) =>
    name === 'version'
      ? '1.96.0'
      : given.has(name)
        ? new Proxy(given.get(name), {
            get: (target, member) => Reflect.get(target, member) ?? (typeof member === 'symbol' ? undefined : anything),
          })
        : anything;
  // The bundler copies a module, and keeps its prototype.
  return Object.create(new Proxy({}, { get: others }));
}

/** Opens the editor on what its storage has, changes the swarm, and closes it. Gives the networks that were there. */
async function visit(source, files, network) {
  const module = { exports: {} };
  const require = (name) => {
    if (name !== 'vscode') throw new Error(`a browser has no module ${name}`);
    return editor(files);
  };
  // Node's own names are nothing in there.
  const hidden = ['process', 'Buffer', 'global', '__dirname', '__filename', 'setImmediate', 'clearImmediate'];
  function withoutNode(...words) {
    const text = words.pop();
    return new Function(...new Set([...words, ...hidden]), text);
  }
  withoutNode('module', 'exports', 'require', 'Function', source)(module, module.exports, require, withoutNode);
  const state = { get: () => undefined, update: async () => {} };
  const context = {
    subscriptions: [],
    extensionUri: new Uri('/extension'),
    storageUri: new Uri('/storage'),
    workspaceState: state,
    globalState: state,
  };
  const { client, ready } = await module.exports.activate(context);
  await ready;
  const names = (await client.networks.list()).map(({ Name }) => Name);
  await client.networks.create({ Name: network, Driver: 'overlay' });
  await module.exports.deactivate();
  return names;
}

// The second visit finds the swarm of the first in the editor's storage.
const source = fs.readFileSync(path.join(root, 'dist/extension-web.js'), 'utf8');
const files = new Map();
assert.ok(!(await visit(source, files, 'first')).includes('first'));
assert.ok((await visit(source, files, 'second')).includes('first'));
console.log('1 passed, 0 failed');
process.exit(0);
