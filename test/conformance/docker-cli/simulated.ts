import '../../../src/imitations/guests/install';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { OpenSimulation } from '../../../src/client/simulation';
import type { HttpListener } from '../../../src/simulation/engine/listeners/http-listener';
import { listenHttp } from '../../../src/simulation/engine/listeners/http-listener';
import { useShellLibrary } from '../../../src/simulation/engine/listeners/shell-library';
import type { HostClock } from '../../../src/terminal/host-process';
import { folderWith } from '../../testing/folder';
import { openSimulation } from '../../testing/simulation';

/** The simulation's start time, so far in the past that printed ages don't change during a test. */
const start = Date.UTC(2015, 0, 1) * 1_000;

/**
 * A simulated swarm with sockets in its own folder. Two instances respond identically to the same requests, including
 * IDs.
 */
export class Simulated {
  private constructor(
    readonly folder: string,
    private readonly simulation: OpenSimulation,
    private readonly listeners: readonly HttpListener[],
  ) {}

  static async open(running: boolean): Promise<Simulated> {
    useShellLibrary();
    const folder = folderWith({});
    const simulation = await openSimulation({
      config: { profile: '28', start, kernelVersion: '6.1.0' },
      paused: !running,
      speed: 10,
    });
    const listeners: HttpListener[] = [];
    for (const { name } of simulation.cluster.engines) {
      const place = { kind: 'unix', path: path.join(folder, `${name}.sock`) } as const;
      listeners.push(await listenHttp(place, (request) => simulation.live.request(name, request)));
    }
    return new Simulated(folder, simulation, listeners);
  }

  get host(): string {
    return `unix://${this.folder}/swarm-1.sock`;
  }

  /** The simulation's clock, for clients of this swarm. */
  get clock(): HostClock {
    return this.simulation.clock;
  }

  async pass(seconds: number): Promise<void> {
    const body = { milliseconds: seconds * 1_000 };
    await this.simulation.transportFor('swarm-1').request({ method: 'POST', path: '/lab/clock/step', body });
  }

  /**
   * Advances time until `action` settles, and then to the next full hour, so that all swarms have the same time again.
   */
  async passing<T>(action: Promise<T>): Promise<T> {
    let done = false;
    const ended = action.finally(() => {
      done = true;
    });
    while (!done) {
      await this.pass(0.5);
      await Promise.race([ended, wait(10)]);
    }
    const hour = 3_600;
    await this.pass(hour - ((this.simulation.clock.now() / 1_000) % hour));
    return ended;
  }

  async close(): Promise<void> {
    await Promise.all(this.listeners.map((listener) => listener.close()));
    await this.simulation.close();
  }
}
