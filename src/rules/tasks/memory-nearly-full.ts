import type { Service } from '../../api';
import { say } from '../../formats/message';
import { formatSize } from '../../formats/size';
import { changeFix } from '../../observation/fixes';
import { nodeNameOf, tasksByService } from '../../observation/observation';
import { serviceViewOf } from '../../observation/slots';
import { aboutService } from '../../observation/swarm-problem';
import type { Cause } from '../cause';
import type { ExaminedSwarm, Sign } from '../in-swarm';
import { doubledLimit } from './crash';

/** The share of its limit from which a task counts as near to it. */
const nearShare = 0.9;

export const memoryNearlyFull: Cause = {
  code: 'memory-nearly-full',
  page: {
    title: 'A task is near its memory limit',
    what: 'A running task uses at least 90% of its memory limit. At the limit, the kernel kills one of its processes.',
    details: [
      '`doctor` asks the task’s node for one measurement. It doesn’t count the cache of files, which the kernel can free, so `docker stats` may show more.',
    ],
    sample: 'shop_web uses 95% of its memory limit of 256M.',
    fix: 'Raise the limit, or let the process use less memory.',
    manual: 'doctor.md#look-at-the-nodes',
  },
  inReport: (swarm, { services }) => (swarm.memoryUse ? services.flatMap((one) => findFullTasks(one, swarm)) : []),
};

function findFullTasks(service: Service, swarm: ExaminedSwarm): Sign[] {
  const tasks = tasksByService(swarm).get(service.ID) ?? [];
  const full = tasks
    .flatMap((task) => {
      const limit = task.Spec.Resources?.Limits?.MemoryBytes;
      const share = limit ? (swarm.memoryUse?.get(task.ID) ?? 0) / limit : 0;
      return limit && share >= nearShare ? { task, limit, percent: Math.floor(100 * share) } : [];
    })
    .sort((a, b) => b.percent - a.percent);
  const [fullest] = full;
  if (!fullest) return [];

  const { limit, percent } = fullest;
  const fix = say('Raise the limit, or let the process use less memory. At the limit, the kernel kills it.');
  return [
    {
      level: 'warning',
      subject: aboutService(service),
      message: say('{0} uses {1}% of its memory limit of {2}.', service.Spec.Name, percent, formatSize(limit)),
      evidence: full
        .slice(0, 3)
        .map((one) =>
          say('Task {0} on {1}: {2}', one.task.ID.slice(0, 12), nodeNameOf(swarm, one.task), `${one.percent}%`),
        ),
      ...changeFix(serviceViewOf(service, tasks, swarm), fix, doubledLimit(limit)),
      serviceIDs: [service.ID],
    },
  ];
}
