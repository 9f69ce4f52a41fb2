import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { Cause, TroubleOf } from '../cause';

export const staleRecord: Cause = {
  code: 'stale-record',
  codeIn: { doctor: 'stale-name' },
  page: {
    title: 'A name resolves to a task that has ended',
    what: 'A node didn’t learn that a task has stopped. It still sends clients to the address of that task, so some connections fail.',
    sample:
      "The node node-2 didn't learn that a task of shop_web has stopped, and its DNS still returns the task's address 10.0.1.7.",
    fix: 'If the record stays for several minutes, restart the engine of that node. The restart stops all its containers, and a task that moves to another node leaves its local volumes behind.',
    manual: 'network-troubles.md#between-nodes',
  },
  onTrace: {
    explain: ({ node, service, address }: TroubleOf<'stale-record'>) =>
      say(
        "The node {0} didn't learn that a task of {1} has stopped, and its DNS still returns the task's address {2}.",
        node,
        service,
        address,
      ),
    fix: fixStaleRecord,
  },
};

export function fixStaleRecord({ node }: { node: string }): Message {
  return say(
    'If the stale DNS record stays for minutes, restart the engine of {0}. That stops all its containers, and a task that moves leaves its local volumes behind: systemctl restart docker',
    node,
  );
}
