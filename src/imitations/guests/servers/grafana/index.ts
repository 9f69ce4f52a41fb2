import type { Guest } from '../../../../simulation/daemon/guest';
import { outsideBuilds } from '../../../../simulation/daemon/guests/tools';
import { Grafana, resetPassword } from './grafana';

export const grafana: Guest = {
  servers: { grafana: { open: ({ process }) => new Grafana(process) } },
  command: outsideBuilds(
    ({ argv, name }, { behaviour }) =>
      behaviour.site === 'grafana' &&
      /^grafana(?:-cli)?$/.test(name) &&
      argv.includes('reset-admin-password') &&
      resetPassword,
  ),
};
