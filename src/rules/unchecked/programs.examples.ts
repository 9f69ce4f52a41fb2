import { table } from '../testing/table';
import { imitatedPrograms } from './programs';
import { onChange, undescribed } from './testing/service-change';

const scaledFrom = (before: number) => ({ service: { rollout: { updates: [], before } } });

export const tables = [
  table(
    onChange(imitatedPrograms),
    ['a change replaces tasks in a real swarm', { from: {}, to: {} }, 'only imitates app:2'],
    ['it only adds replicas', scaledFrom(1)],
    ['it adds the first replica', scaledFrom(0), 'app:2'],
    ['there is no swarm, and the image is known', { isInvented: true }],
    ['there is no swarm, and the image has no description', { isInvented: true, ...undescribed }, 'app:2'],
  ),
];
