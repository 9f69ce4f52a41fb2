/** What a bundle for browsers finds where packages ask Node for `process`. */
export const process = { env: {}, cwd: () => '/', platform: 'linux', versions: {} };
