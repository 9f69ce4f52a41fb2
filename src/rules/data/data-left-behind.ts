import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';
import type { ChangeFacts } from '../on-copy';
import type { DataProblem } from './left-data';
import { findLeftData } from './left-data';

export const dataLeftBehind: Cause = {
  code: 'data-left-behind',
  level: 'harm',
  page: {
    title: 'A new task would start without its data',
    what: 'A new task would not, or might not, get the volume or folder that the service has written to. For example, the task moves to another node, or the volume gets another name. This is only a doubt if Swarmscope can’t tell whether the nodes share the storage.',
    details: [
      '`doctor` sees such a move only while the old task is still in the history. Before you move the service back, save any data that it has written on the new node.',
    ],
    sample:
      'The service shop_db has moved from node-1 to node-2, and its data in shop_data stayed behind. On node-2 the volume or folder was empty, or had other data.',
    fix: 'Keep the mount, and constrain the service to the node that has the data. Or copy the data before you deploy. If you don’t need the data, add `--accept data-left-behind:SERVICE`.',
    manual: 'doctor.md#findings',
  },
  onCopy: findDataOfChange,
};

export function describeDataLeftBehind(service: string, volumes: string, home: string, node: string): Description {
  return {
    code: dataLeftBehind.code,
    message: say(
      'The service {0} has moved from {2} to {3}, and its data in {1} stayed behind. On {3} the volume or folder was empty, or had other data.',
      service,
      volumes,
      home,
      node,
    ),
    fix: say(
      'Constrain the service to {0}, or copy the data to {1}. If you move the service back, the data that it has written on {1} stays there.',
      home,
      node,
    ),
  };
}

function findDataOfChange(facts: ChangeFacts): DataProblem[] {
  return findLeftData(facts, facts.services, facts.removed).map((left) => ({ ...left, code: dataLeftBehind.code }));
}
