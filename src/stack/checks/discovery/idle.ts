import type { Report } from '../../../rules/check/report';
import { hasTrait } from '../../../simulation/daemon/images/facts';
import type { ComposeService } from '../../compose/types';
import { say } from '../diagnostic';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';
import type { NetworkName } from './names';
import type { Reference } from './references';

const keepsAlive = ({ sysctls, command, environment }: ComposeService): boolean =>
  /keepalive/i.test(JSON.stringify([sysctls, command, environment]));

/** Reports database connections through a virtual IP, whose load balancer drops them after 900 s of silence. */
export function checkIdle(
  view: StackView,
  report: Report,
  name: string,
  reference: Reference,
  target: NetworkName,
): void {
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
  report.add(view, ['services', target.service], 'note', 'idle-connection', message, { key: true });
}
