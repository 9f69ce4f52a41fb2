import type { Node } from '../../../api';
import { formatSize } from '../../../formats/size';
import { GoTime } from '../../../formats/template';
import { capitalizeFirst } from '../cells';

function labels(title: string, map: Readonly<Record<string, string>> | undefined): string {
  const entries = Object.entries(map ?? {}).sort(([one], [other]) => (one < other ? -1 : 1));
  const lines = entries.map(([key, value]) => `\n - ${key}${value === '' ? '' : `=${value}`}`);
  return lines.length > 0 ? `\n${title}:${lines.join('')}` : '';
}

/** Formats a time as `--pretty` prints it, in lower case. */
export function prettyTime(time: string): string {
  return capitalizeFirst(new GoTime(time).show());
}

/** Returns the output of `node inspect --pretty`. */
export function prettyNode(node: Node): string {
  const { Spec, Description: described, Status: status, ManagerStatus: manager } = node;
  const { Platform, Resources, Engine, TLSInfo } = described ?? {};
  const plugins = new Map<string, string[]>();
  for (const { Type = '', Name = '' } of Engine?.Plugins ?? []) plugins.set(Type, [...(plugins.get(Type) ?? []), Name]);
  const pluginLines = [...plugins].sort().map(([type, names]) => `\n ${type}:\t\t${names.join(', ')}`);
  const tls = TLSInfo as Readonly<Record<string, string | undefined>> | undefined;
  return [
    `ID:\t\t\t${node.ID}`,
    Spec.Name ? `\nName:\t\t\t${Spec.Name}` : '',
    labels('Labels', Spec.Labels),
    `\nHostname:              \t${described?.Hostname ?? ''}`,
    `\nJoined at:             \t${prettyTime(node.CreatedAt)}`,
    `\nStatus:\n State:\t\t\t${capitalizeFirst(status.State)}`,
    status.Message ? `\n Message:              \t${capitalizeFirst(status.Message)}` : '',
    `\n Availability:         \t${capitalizeFirst(Spec.Availability ?? '')}`,
    status.Addr ? `\n Address:\t\t${status.Addr}` : '',
    manager
      ? `\nManager Status:\n Address:\t\t${manager.Addr ?? ''}\n Raft Status:\t\t${capitalizeFirst(manager.Reachability ?? '')}\n Leader:\t\t${manager.Leader ? 'Yes' : 'No'}`
      : '',
    `\nPlatform:\n Operating System:\t${Platform?.OS ?? ''}\n Architecture:\t\t${Platform?.Architecture ?? ''}`,
    `\nResources:\n CPUs:\t\t\t${Math.floor((Resources?.NanoCPUs ?? 0) / 1e9)}`,
    `\n Memory:\t\t${Resources?.MemoryBytes ? formatSize(Resources.MemoryBytes) : ''}`,
    pluginLines.length > 0 ? `\nPlugins:${pluginLines.join('')}` : '',
    `\nEngine Version:\t\t${Engine?.EngineVersion ?? ''}`,
    labels('Engine Labels', Engine?.Labels),
    tls && Object.values(tls).some((value) => value)
      ? `\nTLS Info:\n TrustRoot:\n${tls.TrustRoot ?? ''}\n Issuer Subject:\t${tls.CertIssuerSubject ?? ''}\n Issuer Public Key:\t${tls.CertIssuerPublicKey ?? ''}`
      : '',
  ].join('');
}
