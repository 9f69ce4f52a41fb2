import type { Cause } from '../cause';

export const otherPort: Cause = {
  code: 'other-port',
  level: 'harm',
  provenBy: 'files',
  clause: 'a port no longer matches its server',
  connectionResult: 'partly checked',
  page: {
    title: 'A port no longer matches its server',
    what: 'A connection used a port on which its server listens. After the change, the server’s image or its `PORT` variable names another port.',
    details: [
      'The level is only doubt if nothing showed that the server listened on the old port, and its `EXPOSE`, `PORT` variable or health check names another one. It is also doubt if a service connects to the server’s published port instead of its container port.',
    ],
    fix: 'Use the port that the report names. If the image’s `EXPOSE` is outdated, correct it, or add `--accept other-port:SERVICE`.',
  },
};
