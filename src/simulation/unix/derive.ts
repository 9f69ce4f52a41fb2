import type { Process } from './process';

/** The same process with some things of its own. */
export function derive(process: Process, changes: Partial<Process>): Process {
  // A container's process makes its signals at the first question, and would make others for the derived one.
  const properties: PropertyDescriptorMap = { signals: { value: process.signals, enumerable: true } };
  for (const [name, value] of Object.entries(changes))
    properties[name] = { value, writable: true, enumerable: true, configurable: true };
  return Object.create(process, properties) as Process;
}
