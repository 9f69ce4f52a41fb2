// Makes the one edit with which a server's updates lose no request, and get a trial.
import { attempt } from '../../api/errors';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { choosesVirtualIP, readTraefikLabels } from '../../formats/proxies/traefik/labels';
import { hasHostPort, startsFirst } from '../../rules/updates/next-step';
import { hasTraefikRoute } from '../../stack/change/specs';
import type { StackView } from '../../stack/checks/stack-view';
import type { StackSource } from '../../stack/compose/load';
import { wantedSpec } from '../../stack/convert/wanted-spec';
import type { YamlEditor } from '../../stack/fixes/yaml/editor';
import type { Path, YamlValue } from '../../stack/yaml/values';
import { findRisk, listStatedPorts } from './choose';

export interface SafeUpdate {
  readonly service: string;
  /** The last file that has the service. */
  readonly source: StackSource;
  readonly settings: readonly { readonly path: Path; readonly value: YamlValue }[];
  /** The offer tells the owner these consequences of the edit. */
  readonly caveats: readonly Message[];
}

/** BusyBox has `nc`, and Debian has `bash`. */
const checkPort = (port: number): YamlValue => ({
  test: `nc -w 1 127.0.0.1 ${port} </dev/null || bash -c "</dev/tcp/127.0.0.1/${port}"`,
  interval: '5s',
  start_period: '2m',
});

/** Returns undefined if a service has these settings already, or if two copies of it could do harm. */
export function findSafeUpdate(view: StackView, service: string): SafeUpdate | undefined {
  const spec = attempt(() => wantedSpec(service, view.loaded.config, view.name ?? 'stack'));
  const [port] = spec ? listStatedPorts(spec) : [];
  if (!spec || !port || spec.Mode?.Global || hasHostPort(spec) || findRisk(spec, true, {})) return undefined;

  const states = (...keys: string[]) => view.has(['services', service, ...keys]);
  // Whoever writes stop-first knows a reason.
  if (states('deploy', 'update_config', 'order') && !startsFirst(spec)) return undefined;

  const lacksCheck = !states('healthcheck');
  const asksTasks = hasTraefikRoute(spec) && !readTraefikLabels(spec.Labels).some(choosesVirtualIP);
  const lingers = asksTasks && !states('stop_signal') && !states('stop_grace_period');
  const settings = [
    ...(lacksCheck ? [{ path: ['healthcheck'], value: checkPort(port) }] : []),
    ...(lingers
      ? [
          { path: ['stop_signal'], value: 'SIGCONT' },
          { path: ['stop_grace_period'], value: '20s' },
        ]
      : []),
    ...(startsFirst(spec) ? [] : [{ path: ['deploy', 'update_config', 'order'], value: 'start-first' }]),
  ];
  const caveats = [
    say('two copies will run for a moment'),
    ...(lingers ? [say('an old task serves for 20 more seconds, and is then killed without SIGTERM')] : []),
    ...(lacksCheck ? [say('the health check needs nc or bash in the image')] : []),
  ];
  return settings.length > 0 ? { service, source: view.sourceOf(['services', service]), settings, caveats } : undefined;
}

export function applySafeUpdate(yaml: YamlEditor, { service, settings }: SafeUpdate): void {
  for (const { path, value } of settings) yaml.set(['services', service, ...path], value);
}
