import type { Process } from './process';

/** Returns a view of a process with some properties overridden. */
export function derive(process: Process, changes: Partial<Process>): Process {
  // A container's process creates `signals` lazily. Read it now, or the derived process would get a separate object.
  const properties: PropertyDescriptorMap = { signals: { value: process.signals, enumerable: true } };
  for (const [name, value] of Object.entries(changes))
    properties[name] = { value, writable: true, enumerable: true, configurable: true };
  return Object.create(process, properties) as Process;
}
