import type { Cause } from '../cause';

export const movedData: Cause = {
  code: 'moved-data',
  stopsTasks: { keys: ['image', 'volumes'] },
  mayExplainFailure: true,
  page: {
    title: 'A newer version of the image stores its data in a different folder',
    what: 'The container exits immediately, and the swarm starts another one again and again.',
    rule: 'PostgreSQL 18 keeps its data below `/var/lib/postgresql`, in a folder for each version, and refuses a mount at the old path, `/var/lib/postgresql/data`. If the image name has no tag, Docker pulls the latest version.',
    fix: 'Mount the volume at the path that the new image expects. If the volume has data from an older PostgreSQL version, keep using the older image, such as `postgres:17`, until you have migrated the data with `pg_upgrade`.',
    example: 'services:\n  db:\n    image: postgres:18\n    volumes: ["data:/var/lib/postgresql"]',
  },
};
