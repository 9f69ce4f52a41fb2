/** Thrown when a node's engine can't be reached: it is powered off or doesn't exist. */
export class EngineUnreachable extends Error {
  constructor(readonly node: string) {
    super(`Cannot connect to the Docker daemon of ${node}. Is the docker daemon running?`);
    this.name = 'EngineUnreachable';
  }
}
