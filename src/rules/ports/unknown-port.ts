import type { Cause } from '../cause';

export const unknownPort: Cause = {
  code: 'unknown-port',
  connectionResult: 'partly checked',
  page: {
    title: 'Nothing confirms a server’s port',
    what: 'The client reaches the server, but Swarmscope can’t tell what listens on the port. This happens when another tag of the image exposes a different port, when a setting may keep the server on one address, when a proxy uses TLS with an application that Swarmscope doesn’t know, or when a proxy checks the health of a host outside the swarm.',
    fix: 'Take the step that the connection names.',
    manual: 'connections.md#undecided-connections',
  },
};
