import type { Cause } from '../cause';

export const noProxy: Cause = {
  code: 'no-proxy',
  connectionResult: 'not checked',
  page: {
    title: 'No known proxy serves a route',
    what: 'A service declares a route in its labels, but Swarmscope found no proxy with known settings that reads them.',
    fix: 'Run the command on a folder that also has the proxy’s stack, or name the running swarm with `--context`.',
  },
};
