// The folder that `npm start` opens. The tutorial's walk opens one of the same name, at the same depth of the checkout.
import path from 'node:path';
import { root } from '../lib.mjs';

export const demoSource = path.join(root, 'examples/talk');
export const startDir = path.join(root, '.vscode-test/start');
export const demoFolder = path.join(startDir, 'example');

/** This variable makes the extension open its views and the tutorial at startup. */
export const firstLook = { SWARMSCOPE_FIRST_LOOK: '1' };
