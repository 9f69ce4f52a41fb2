import type { Report } from '../../../rules/check/report';
import type { ComposeService } from '../../compose/types';
import { changePartTo } from '../change-to';
import { say } from '../diagnostic';
import type { StackNames } from '../discovery/names';
import { referencesIn } from '../discovery/references';
import type { ServiceText } from '../discovery/texts';
import { serviceTexts } from '../discovery/texts';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';

interface Dependency {
  readonly target: string;
  readonly text: ServiceText;
  readonly offset: number;
  readonly host: string;
}

/**
 * Reports health checks that wait for each other's service names, or their own. They never pass, because a name
 * resolves only once a task is healthy (DISC-53, DISC-60).
 */
export function checkHealth(view: StackView, report: Report, names: StackNames): void {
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
      report.add(view, text.path, 'error', 'health-check-cycle', message, { part, fixes });
      continue;
    }
    const chain = [name, ...cycle.map((need) => need.target)].join(' → ');
    const message = say('These services wait for each other, and none becomes ready: {0}.', chain);
    const related = cycle
      .slice(1)
      .map((need) => ({ path: need.text.path, message: say('This health check uses "{0}"', need.host) }));
    report.add(view, text.path, 'error', 'health-check-cycle', message, { part, related });
  }
}

/** Matches commands that block until another service answers. */
const waitCommand = /\bwait-for(-it)?(\.sh)?\b|\bdockerize\b.*-wait|\buntil\b.*\bdo\b|\bwhile\s+!.*\bdo\b/s;

/** Returns a service's health command if it delays the service's name. One that can't fail doesn't. */
export function gatingHealthTest(service: ComposeService): string | undefined {
  const { healthcheck } = service;
  const test = (healthcheck?.test ?? serviceFacts(service).healthCheck?.value.Test)?.join(' ') ?? '';
  const alwaysPasses = /^(?:NONE|)$|(\|\||;)\s*(true|exit 0|:)\s*['"]?\s*$/.test(test);
  return healthcheck?.disable || alwaysPasses ? undefined : test;
}

export function dependenciesOf(view: StackView, name: string, names: StackNames): Dependency[] {
  const service = view.config.services[name]!;
  const isWaiting = waitCommand.test([...(service.entrypoint ?? []), ...(service.command ?? [])].join(' '));
  const texts = [
    ...(gatingHealthTest(service) ? serviceTexts(view, name, 'healthcheck') : []),
    ...(isWaiting
      ? serviceTexts(view, name, 'command').filter(({ text }) => waitCommand.test(text) || !/\s/.test(text))
      : []),
  ];
  const networks = view.networksOf(service);
  return texts.flatMap((text) => {
    return referencesIn(text, names).flatMap(({ host, start }): Dependency[] => {
      if (host.toLowerCase() === service.hostname?.toLowerCase()) return [];
      const target = names.find(host).find((entry) => networks.includes(entry.network));
      return target ? [{ target: target.service, text, offset: start, host }] : [];
    });
  });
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
