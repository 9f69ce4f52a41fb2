/** A replacement for Node's `process`, for packages that use it in browser bundles. */
export const process = { env: {}, cwd: () => '/', platform: 'linux', versions: {} };
