import { isRuleLabel, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { changePartTo } from '../../stack/checks/change-to';
import { serviceFacts } from '../../stack/checks/effective-service';
import { say } from '../../stack/checks/file-problem';
import type { ComposeService } from '../../stack/compose/types';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const restartGivesUp: Cause = {
  code: 'restart-gives-up',
  inFiles: checkRestartPolicies,
  page: {
    title: 'The restart policy can leave a server down',
    what: 'The service stays at 0/1 replicas after its container was stopped, or after its database was down for a while.',
    rule: '`on-failure` doesn’t replace a task that exits with 0, as most servers do on SIGTERM. `none` never replaces a task, and `max_attempts` limits the number of restarts.',
    fix: 'Use the condition `any` without `max_attempts`. A `delay` slows a crash loop down.',
    example: 'deploy:\n  restart_policy:\n    condition: any\n    delay: 10s',
  },
};

/** Notes a restart policy after which a server stays down (ORCH-52). */
function checkRestartPolicies({ view }: FileFacts, report: Report): void {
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
      report.add(view, path, 'note', message, { fixes });
    } else if (policy.max_attempts) {
      const message = say(
        '"{0}" stays down once it has used up its restarts, even after the cause is gone. Remove "max_attempts".',
        name,
      );
      report.add(view, [...parent, 'max_attempts'], 'note', message);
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
