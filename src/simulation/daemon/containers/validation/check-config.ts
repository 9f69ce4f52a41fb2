import type { ContainerConfig, HealthConfig, HostConfig, Profile } from '../../../../api';
import { invalid } from '../../../../api/errors';
import { signalNumber } from '../processes/signals';

const leastTime = 1_000_000;
const durations = ['Interval', 'Timeout', 'StartPeriod', 'StartInterval'] as const;

/** Validates a container's `Config`, in the same order as the engine (API-41). */
export function checkConfig(config: ContainerConfig, profile: Profile): void {
  const { WorkingDir: folder, StopSignal: signal, Env: env, Healthcheck: health } = config;
  if (folder && !folder.startsWith('/'))
    throw invalid(`the working directory '${folder}' is invalid, it needs to be an absolute path`);
  if (signal && signalNumber(signal) === undefined)
    throw invalid(`${profile.oldWords ? 'I' : 'i'}nvalid signal: ${signal}`);
  for (const variable of env ?? []) {
    if (variable === '' || variable.startsWith('=')) throw invalid(`invalid environment variable: ${variable}`);
  }
  if (health) checkHealth(health, profile);
}

function checkHealth(health: HealthConfig, { healthStartInterval }: Profile): void {
  for (const key of durations) {
    if (key === 'StartInterval' && !healthStartInterval) continue;
    const value = health[key] ?? 0;
    if (value !== 0 && value < leastTime) throw invalid(`${key} in Healthcheck cannot be less than 1ms`);
    if (key === 'Timeout' && (health.Retries ?? 0) < 0) throw invalid('Retries in Healthcheck cannot be negative');
  }
}

/** Throws for invalid extra hosts and port bindings. `zero` allows container port 0. */
export function checkHostsAndPorts({ ExtraHosts: hosts, PortBindings: ports }: HostConfig, zero: boolean): void {
  for (const line of hosts ?? []) {
    const colon = line.indexOf(':');
    if (colon < 1) throw invalid(`bad format for add-host: ${JSON.stringify(line)}`);
    const address = line.slice(colon + 1);
    if (address !== 'host-gateway' && !/^(?:[\d.]+|[\da-fA-F:.]*:[\da-fA-F:.]*)$/.test(address))
      throw invalid(`invalid IP address in add-host: ${JSON.stringify(address)}`);
  }
  for (const [port, bindings] of Object.entries(ports ?? {})) {
    const [inside = ''] = port.split('/');
    if (!isPort(inside)) throw invalid(`invalid port specification: ${JSON.stringify(inside)}`);
    if (!zero && Number(inside) === 0)
      throw invalid(`invalid port specification: ${JSON.stringify(port.includes('/') ? port : `${port}/tcp`)}`);
    for (const { HostPort: outside = '' } of bindings ?? []) {
      const range = (outside.split('/')[0] ?? '').split('-');
      if (outside !== '' && (range.length > 2 || !range.every(isPort)))
        throw invalid(`invalid port specification: ${JSON.stringify(outside)}`);
    }
  }
}

function isPort(text: string): boolean {
  return /^\d+$/.test(text) && Number(text) <= 65_535;
}
