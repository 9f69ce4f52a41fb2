import type { Cause } from '../cause';

export const otherPort: Cause = {
  code: 'other-port',
  level: 'harm',
  clause: 'a port no longer matches its server',
  connectionResult: 'partly checked',
  page: {
    title: 'A port no longer matches its server',
    what: 'A connection used a port on which its server listens. After the change, the server’s image or its `PORT` variable names another port.',
    details: [
      'If nothing confirmed the old port, it is only a doubt that the server’s `EXPOSE`, `PORT` variable or health check names another one. So is a connection inside the swarm that uses the port which the server has on the nodes.',
    ],
    fix: 'Use the port that the message names. If the image’s `EXPOSE` is outdated, correct it, or add `--accept other-port:SERVICE`.',
  },
};
