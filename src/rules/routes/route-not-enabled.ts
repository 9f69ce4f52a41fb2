import { isEnableLabel } from '../../formats/proxies/traefik/labels';
import { closestSpelling } from '../../formats/spelling';
import type { Problem } from '../../problems/problem';
import { isFileProblem, say } from '../../stack/checks/file-problem';
import { labelFix } from '../../stack/fixes/labels';
import { traefikPairsOf } from '../../stack/proxies/pairs';
import { hasSwarmProvider, isRead, readersOf } from '../../stack/proxies/traefik-setup';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { proxyError } from './proxy-error';
import type { RoutedService } from './routers';
import { listRouted } from './routers';

export const routeNotEnabled: Cause = {
  code: 'route-not-enabled',
  level: 'harm',
  provenBy: 'files',
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  inFiles: checkEnabled,
  page: {
    title: 'The service lacks the label that makes Traefik read it',
    what: 'Traefik ignores the route, and answers "404 page not found".',
    rule: 'With `exposedByDefault=false`, Traefik reads only the services that have `traefik.enable=true`.',
    fix: 'Add the label. If the route is meant to be off, set the label to `false`.',
    example: 'deploy:\n  labels:\n    - traefik.enable=true',
  },
};

/** True for the problem of a label such as `traefik.enabled`, which is why its service isn't enabled. */
export const misspellsEnable = (problem: Problem): boolean =>
  isFileProblem(problem) && closestSpelling(problem.setting?.at(-1) ?? '', ['traefik.enable'], 2) !== undefined;

function checkEnabled({ view, traefiks }: FileFacts, report: Report): void {
  for (const own of listRouted(view)) {
    const { setups, isNear } = readersOf(view, view.config.services[own.key] ?? {}, traefiks);
    const isSure = isNear && setups.every((setup) => setup.source !== 'unread' && hasSwarmProvider(setup));
    if (isSure && !isRead(own.labels, setups)) reportNotEnabled(own, report);
  }
}

function reportNotEnabled({ view, key, rules: [rule] }: RoutedService, report: Report): void {
  // A label on the containers has its own problem.
  if (!rule || traefikPairsOf(view, key).some(isEnableLabel)) return;

  const message = say('Traefik ignores "{0}", because it reads only services with the label traefik.enable=true.', key);
  const fixes = [labelFix(rule.view, rule.path.slice(0, -1), 'traefik.enable', 'true')];
  report.add(rule.view, rule.path, 'harm', message, { fixes });
}
