import { ipvsTimeout } from '../../api/lab-link';
import { say } from '../../formats/message';
import { stateSince } from '../../observation/observation';
import { hasTrait } from '../../simulation/daemon/images/facts';
import { memoizeByObject } from '../../simulation/runtime/once';
import { serviceFacts } from '../../stack/checks/effective-service';
import type { StackView } from '../../stack/checks/stack-view';
import type { ComposeService } from '../../stack/compose/types';
import type { Cause, TroubleOf, UsualSymptom } from '../cause';
import type { Report } from '../check/report';
import type { LocatedSymptom, Verdict } from '../connection-symptom';
import type { FileFacts } from '../in-files';
import type { ExaminedSwarm } from '../in-swarm';
import type { Lookup } from '../names/lookups';
import { listLookups } from '../names/lookups';

export const connectionDropped: UsualSymptom = {
  title: 'An open connection is dropped',
  text: /\bECONNRESET\b|connection reset|connection terminated unexpectedly|closed the connection unexpectedly|server has gone away|lost connection to \w+ server|SSL SYSCALL error|socket hang up|upstream prematurely closed/i,
  manual: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
};

export const idleTimeout: Cause = {
  code: 'idle-timeout',
  inFiles: checkIdleConnections,
  test: testIdleTime,
  page: {
    title: 'An idle connection through a virtual IP is dropped',
    what: 'The first database query after 15 idle minutes hangs or fails with "connection reset".',
    rule: 'The load balancer behind a virtual IP forgets a connection after 900 s without traffic. Linux sends its first keep-alive packet after two hours.',
    sample: 'The virtual IP of shop_web drops a connection that is idle for 900 s.',
    fix: 'Use `endpoint_mode: dnsrr` or `tasks.NAME`, or set `net.ipv4.tcp_keepalive_time` to 600 in `sysctls`.',
    manual: 'network-troubles.md#virtual-ips-and-the-routing-mesh',
  },
  onTrace: {
    explain: ({ service, seconds }: TroubleOf<'idle-timeout'>) =>
      say('The virtual IP of {0} drops a connection that is idle for {1} s.', service, seconds),
    fix: ({ service, seconds }: TroubleOf<'idle-timeout'>) =>
      say(
        'Connect to tasks.{0}, use endpoint_mode: dnsrr, or set the sysctl net.ipv4.tcp_keepalive_time below {1}.',
        service,
        seconds,
      ),
  },
};

const keepsAlive = memoizeByObject(({ sysctls, command, environment }: ComposeService): boolean =>
  /keepalive/i.test(JSON.stringify([sysctls, command, environment])),
);

/** Reports database connections through a virtual IP, whose load balancer drops them after 900 s of silence. */
function checkIdleConnections(facts: FileFacts, report: Report): void {
  for (const lookup of listLookups(facts, 'reached')) checkIdle(facts.view, report, lookup);
}

function checkIdle(view: StackView, report: Report, { client: name, reference, target }: Lookup<'reached'>): void {
  const { services } = view.config;
  const server = services[target.service]!;
  const isSilent = hasTrait(serviceFacts(server), 'silent-when-idle');
  if (!isSilent || name === target.service || reference.in.place === 'healthcheck') return;
  const isDirect =
    /^tasks\./i.test(reference.host) ||
    target.kind === 'hostname' ||
    server.deploy?.endpoint_mode?.toLowerCase() === 'dnsrr';
  if (isDirect || keepsAlive(server) || keepsAlive(services[name]!)) return;
  const message = say(
    'A connection to this database through its virtual IP is dropped after 900 s without traffic. Use "endpoint_mode: dnsrr" or "tasks.{0}", or keep connections alive.',
    target.service,
  );
  report.add(view, ['services', target.service], 'note', message, { key: true });
}

function testIdleTime({ holder, task, target, time }: LocatedSymptom, swarm: ExaminedSwarm): Verdict {
  if (holder.kind !== 'near' || !holder.isVirtual) return 'ruled-out';

  // The state of an ended task doesn't show since when it ran.
  const started = task && Date.parse(task.Status.State === 'running' ? stateSince(task) : task.CreatedAt);
  if (started && (time ?? swarm.now) - started < ipvsTimeout * 1_000) return 'ruled-out';

  return {
    undecided: say('See whether the error comes only after a connection to {0} has been idle for 15 minutes.', target),
  };
}
