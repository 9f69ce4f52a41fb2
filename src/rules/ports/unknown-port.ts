import type { Cause } from '../cause';

export const unknownPort: Cause = {
  code: 'unknown-port',
  connectionResult: 'partly checked',
  page: {
    title: 'No source confirms a server’s port',
    what: 'The way to the server is clear, but nothing shows what listens there. Another tag of its image exposes a different port, or a proxy speaks TLS to an unknown program, or a proxy checks the health of a host outside the swarm.',
    fix: 'Run `swarmscope images` to read the image’s ports from its registry, or send a request to the real server.',
  },
};
