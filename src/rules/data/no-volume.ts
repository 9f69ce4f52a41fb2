import type { Cause } from '../cause';

export const noVolume: Cause = {
  code: 'no-volume',
  whileRunning: 'risks-data',
  page: {
    title: 'The server saves its data, but no volume keeps it',
    what: 'The service loses its data after each update and each crash.',
    rule: 'A swarm never restarts a container. Each new task gets a new container with empty folders.',
    fix: 'Mount a named volume at the folder that holds the data, and constrain the service to one node.',
  },
};
