export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Handles the signals that would end the program. With `once`, a signal ends the program when it comes again. */
export function handleStopSignals(listener: (signal: NodeJS.Signals) => void, how: 'on' | 'once' = 'on'): Disposable {
  for (const signal of stopSignals) process[how](signal, listener);
  return {
    [Symbol.dispose]() {
      for (const signal of stopSignals) process.off(signal, listener);
    },
  };
}
