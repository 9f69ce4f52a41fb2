import { say } from '../../formats/message';
import type { Cause, Description } from '../cause';

export const diskFull: Cause = {
  code: 'disk-full',
  page: {
    title: 'A node’s disk is full',
    what: 'A node can’t start containers, and reports "no space left on device".',
    sample: "The containers of shop_web can't start on node-2, because the disk is full.",
    fix: 'Free some disk space on that node. Running `docker system df` there shows how much space Docker uses.',
    manual: 'doctor.md#findings',
  },
};

export function describeDiskFull(nodes: string, service: string): Description {
  return {
    code: diskFull.code,
    message: say("The containers of {0} can't start on {1}, because the disk is full.", service, nodes),
    fix: say('Free some disk space on {0}. Check on that node how much space Docker uses.', nodes),
  };
}
