/** The kind of a refusal (API-8). */
export type DaemonErrorKind =
  | 'not found'
  | 'invalid'
  | 'conflict'
  | 'forbidden'
  | 'not modified'
  | 'unavailable'
  | 'not implemented'
  | 'system';

const statusOf: Readonly<Record<DaemonErrorKind, number>> = {
  'not found': 404,
  invalid: 400,
  conflict: 409,
  forbidden: 403,
  'not modified': 304,
  unavailable: 503,
  'not implemented': 501,
  system: 500,
};

/** A refusal of the engine with Docker's own text; nothing was changed. */
export class DaemonError extends Error {
  constructor(
    readonly kind: DaemonErrorKind,
    message: string,
    /** What an engine of 20.10 says instead. */
    readonly oldMessage?: string,
  ) {
    super(message);
    this.name = 'DaemonError';
  }

  /** Status code of the answer (API-8). */
  get status(): number {
    return statusOf[this.kind];
  }
}

/** The refusal of a request that cannot be understood or cannot be had. */
export function invalid(message: string): DaemonError {
  return new DaemonError('invalid', message);
}

/** Several faults in one message, as newer engines list them: one stands alone, more have a star each. */
export function listFaults(faults: readonly string[]): string {
  if (faults.length === 1) return faults[0]!.trim();
  return faults.map((fault) => `* ${fault.replaceAll('\n', '\n\t')}`).join('\n');
}

/** The text of anything thrown. */
export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** The result of a function, or undefined if it throws. */
export function attempt<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch {
    return undefined;
  }
}
