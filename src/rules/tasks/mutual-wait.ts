import { say } from '../../formats/message';
import { changePartTo } from '../../stack/checks/change-to';
import type { Dependency } from '../../stack/checks/discovery/health';
import { dependenciesOf } from '../../stack/checks/discovery/health';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { findMutualWaits } from './mutual-wait.in-swarm';

export const mutualWait: Cause = {
  code: 'mutual-wait',
  codeIn: { check: 'health-check-cycle' },
  stopsTasks: { keys: [] },
  mayExplainFailure: true,
  isTaskFailure: true,
  inFiles: checkHealth,
  page: {
    title: 'Services wait for each other',
    what: 'No task becomes ready. If health checks wait for each other, Docker kills each task after its retries, and starts it again.',
    rule: 'A service’s name resolves only after one of its tasks is healthy. So a health check that uses the name of its own service never passes. The same is true for two services whose health checks call each other.',
    details: [
      'Services can also wait for each other in their start commands. Change one of them so that it starts and passes its health check without the others.',
    ],
    sample: 'These services wait for each other, and none becomes ready: shop_api, shop_web.',
    fix: 'Let a health check test only its own container, at `127.0.0.1`.',
    example: 'healthcheck:\n  test: curl -f http://localhost/ || exit 1',
    manual: 'doctor.md#findings',
  },
  inReport: findMutualWaits,
};

/**
 * Reports health checks that wait for each other's service names, or their own. They never pass, because a name
 * resolves only once a task is healthy (DISC-53, DISC-60).
 */
function checkHealth({ view, names }: FileFacts, report: Report): void {
  const needs = new Map(view.services.map(([name]) => [name, dependenciesOf(view, name, names)]));
  const reported = new Set<string>();
  for (const [name] of view.services) {
    const cycle = cycleFrom(name, needs);
    if (!cycle || cycle.some((need) => reported.has(need.target))) continue;
    for (const need of cycle) reported.add(need.target);
    const { text, offset, host } = cycle[0]!;
    const part = { offset: text.offset + offset, length: host.length };
    if (cycle.length === 1) {
      const message = say(
        'The health check of "{0}" uses "{1}", but that name resolves only after "{0}" is healthy. Use localhost.',
        name,
        host,
      );
      const fixes = changePartTo(view, text.path, part, 'localhost');
      report.add(view, text.path, 'error', message, { part, fixes });
      continue;
    }
    const chain = [name, ...cycle.map((need) => need.target)].join(' → ');
    const message = say('These services wait for each other, and none becomes ready: {0}.', chain);
    const related = cycle
      .slice(1)
      .map((need) => ({ path: need.text.path, message: say('This health check uses "{0}"', need.host) }));
    report.add(view, text.path, 'error', message, { part, related });
  }
}

/** Returns the shortest chain of dependencies from a service back to itself, or undefined if there is none. */
function cycleFrom(name: string, needs: ReadonlyMap<string, readonly Dependency[]>): Dependency[] | undefined {
  const chains: Dependency[][] = (needs.get(name) ?? []).map((need) => [need]);
  const seen = new Set<string>();
  for (const way of chains) {
    const { target } = way.at(-1)!;
    if (target === name) return way;
    if (seen.has(target)) continue;
    seen.add(target);
    chains.push(...(needs.get(target) ?? []).map((need) => [...way, need]));
  }
  return undefined;
}
