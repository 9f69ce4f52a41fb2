import type { EngineClient } from '../../client/engine-client';
import type { HostProcess } from '../../terminal/host-process';

/**
 * Powers a machine on or off, or removes it, as a hypervisor does. A clean shutdown stops the engine first (ORCH-109).
 */
export async function switchPowerCleanly(
  lab: EngineClient['lab'],
  node: string,
  to: 'off' | 'on' | 'remove',
): Promise<void> {
  const isOn = to === 'off' && (await lab.nodes()).some(({ Hostname, power }) => Hostname === node && power === 'on');
  if (isOn) await lab.addFault({ kind: 'node down', node, engine: 'stopped' });
  await lab.power(node, to, true);
}

/** Waits 30 seconds for a machine to boot, because scripts rely on that delay. An interactive shell doesn't wait. */
export async function boot({ clock, signal }: HostProcess): Promise<void> {
  if (clock.timeout !== undefined) await clock.sleep(30_000, signal);
}
