import type { Guest } from '../../../../simulation/daemon/guest';
import { Logstash } from './logstash';

export const logstash: Guest = {
  servers: { logstash: { open: ({ process }) => new Logstash(process), works: () => true } },
};
