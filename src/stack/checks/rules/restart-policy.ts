import { isRuleLabel, readTraefikLabels } from '../../../formats/proxies/traefik/labels';
import type { Report } from '../../../rules/check/report';
import type { ComposeService } from '../../compose/types';
import { changePartTo } from '../change-to';
import { say } from '../diagnostic';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';

/** Notes a restart policy after which a server stays down (ORCH-52). */
export function checkRestartPolicies(view: StackView, report: Report): void {
  for (const [name, service] of view.services) {
    const policy = service.deploy?.restart_policy;
    if (!policy || !isServer(service)) continue;

    const parent = ['services', name, 'deploy', 'restart_policy'];
    if (policy.condition === 'on-failure' || policy.condition === 'none') {
      const path = [...parent, 'condition'];
      const message = say(
        'With "{1}", "{0}" stays down after it exits with 0, as most servers do when their container is stopped. Use "any".',
        name,
        policy.condition,
      );
      const title = say('Restart the tasks after any exit');
      const word = { offset: 0, length: policy.condition.length };
      const fixes = changePartTo(view, path, word, 'any').map((fix) => ({ ...fix, title }));
      report.add(view, path, 'note', 'restart-gives-up', message, { fixes });
    } else if (policy.max_attempts) {
      const message = say(
        '"{0}" stays down once it has used up its restarts, even after the cause is gone. Remove "max_attempts".',
        name,
      );
      report.add(view, [...parent, 'max_attempts'], 'note', 'restart-gives-up', message);
    }
  }
}

/** A server's image with another command may be a backup or a migration, which is meant to end. */
function isServer(service: ComposeService): boolean {
  const { deploy, ports = [], entrypoint, command: [program = '-'] = [] } = service;
  if (deploy?.mode?.endsWith('-job') || deploy?.replicas === 0) return false;
  if (ports.length > 0 || readTraefikLabels(deploy?.labels).some(isRuleLabel)) return true;

  const { role, servers = [] } = serviceFacts(service).software;
  return role !== undefined && !entrypoint && (program.startsWith('-') || servers.includes(program));
}
