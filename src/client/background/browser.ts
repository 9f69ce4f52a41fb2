/**
 * The web extension sets `load` to load the simulation's dependencies, because bundles in a browser can't load files
 * themselves.
 */
export const browser: { load?: () => Promise<void> } = {};
