import type { Cause } from '../cause';
import { dataLeftBehind } from './data-left-behind';

export const localData: Cause = {
  code: 'local-data',
  leadsTo: dataLeftBehind,
  isAboutNodeData: true,
  whileRunning: 'risks-data',
  page: {
    title: 'A service’s data doesn’t move with its task to another node',
    what: 'After a crash, an update or a drain, the swarm may start the new task on another node. There the task finds no data or different data. If a mounted folder is missing, the task doesn’t start.',
    rule: 'Volumes of the driver `local` and mounted folders belong to one node. The swarm never copies them to another node. If you constrain the service to one node, its tasks always find their data. An external volume or a folder such as `/mnt/ssd` may be local or shared, so Swarmscope reports it only as a note.',
    fix: 'Keep the service on the node that has its data, or use storage that all nodes share: a volume driver, or NFS through `driver_opts`.',
    example:
      'services:\n  db:\n    deploy:\n      placement: {constraints: [node.hostname == swarm-2]}\nvolumes:\n  media:\n    driver_opts: {type: nfs, o: "addr=192.0.2.9,rw", device: ":/media"}',
  },
};
