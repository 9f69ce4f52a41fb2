import { formatSize } from '../../formats/size';
import { say } from '../../stack/checks/file-problem';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { cpusOf } from './room';

export const reservationAboveLimit: Cause = {
  code: 'reservation-above-limit',
  inFiles: checkReservations,
  page: {
    title: 'The service reserves more CPU or memory than its limit allows',
    what: 'The resources that are reserved above the limit are wasted, because no service can use them.',
    rule: 'Reservations decide which nodes have room for a task. Limits decide how much it can use.',
    fix: 'Set a reservation that is no higher than the limit.',
  },
};

/** Reports reservations above the limits, which withhold resources that the service can never use. */
function checkReservations({ view }: FileFacts, report: Report): void {
  for (const [name, { deploy }] of view.services) {
    const { limits = {}, reservations = {} } = deploy?.resources ?? {};
    const path = ['services', name, 'deploy', 'resources', 'reservations'];
    if (limits.memory && (reservations.memory ?? 0) > limits.memory) {
      const [reserved, limit] = [formatSize(reservations.memory!), formatSize(limits.memory)];
      const message = say('"{0}" reserves {1} of memory, but its limit is {2}.', name, reserved, limit);
      report.add(view, [...path, 'memory'], 'warning', message);
    }
    // A limit of 0 is no limit.
    if (!limits.cpus || cpusOf(limits.cpus) === 0) continue;
    if (reservations.cpus && cpusOf(reservations.cpus) > cpusOf(limits.cpus)) {
      const message = say('"{0}" reserves {1} CPUs, but its limit is {2}.', name, reservations.cpus, limits.cpus);
      report.add(view, [...path, 'cpus'], 'warning', message);
    }
  }
}
