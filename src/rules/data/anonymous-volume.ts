import type { Cause } from '../cause';

export const anonymousVolume: Cause = {
  code: 'anonymous-volume',
  page: {
    title: 'The volume has no name',
    what: 'Each new task, after an update or a crash, starts with an empty volume. The old volume stays on its node with a random name.',
    rule: 'A volume without a name is anonymous: Docker creates a new one for each container. `docker volume ls` shows only its random ID.',
    fix: 'Give the volume a name, and declare it. A named volume still exists on one node only: constrain the service to this node, or use a driver that shares volumes.',
    example: 'services:\n  db:\n    volumes: ["data:/var/lib/mysql"]\nvolumes:\n  data:',
  },
};
