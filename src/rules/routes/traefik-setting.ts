import type { Cause } from '../cause';
import { proxyError } from './proxy-error';

export const badTraefikSetting: Cause = {
  code: 'traefik-setting',
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  page: {
    title: 'Traefik refuses or ignores a label, flag or variable',
    what: 'After a wrong label, all routes of that service answer 404. After a wrong flag or variable, Traefik exits with "field not found".',
    rule: 'Each version of Traefik knows an exact set of names, and ignores their case. The version comes from the image of the project’s Traefik. Without one, only a name that no version accepts is an error. With `latest` or a tag that is newer than Swarmscope, it is a warning.',
    fix: 'Correct the name or the value, or use a version of Traefik that has the setting.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.shop.entrypoints=web',
  },
};
