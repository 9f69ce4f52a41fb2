import type { EngineClient } from '../../client/engine-client';
import type { HostProcess } from '../host-process';

/** Switches a machine as its hypervisor does when it is asked: a system that shuts down stops its engine first (ORCH-109). */
export async function switchInOrder(
  lab: EngineClient['lab'],
  node: string,
  to: 'off' | 'on' | 'remove',
): Promise<void> {
  const isOn = to === 'off' && (await lab.nodes()).some(({ Hostname, power }) => Hostname === node && power === 'on');
  if (isOn) await lab.addFault({ kind: 'node down', node, engine: 'stopped' });
  await lab.power(node, to, true);
}

/** Scripts count on the time that a machine takes to start. A person needn't wait. */
export async function boot({ clock, signal }: HostProcess): Promise<void> {
  if (clock.timeout !== undefined) await clock.sleep(30_000, signal);
}
