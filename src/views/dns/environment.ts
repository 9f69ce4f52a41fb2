import type { NetworkStep } from '../../problems/fix';
import type { TriedConnection } from '../../trials/connections/connection';
import type { RowObject } from '../model/rows/rows';
import type { ToPage } from './protocol';
import type { RealSwarm } from './real';

/** The functions and state that the editor or the website provides to the DNS panel. */
export interface DnsEnvironment {
  readonly visible: boolean;
  readonly readOnly: boolean;
  readonly opensResolvers: boolean;
  readonly memory: { get(key: string): unknown; update(key: string, value: unknown): unknown };
  /** Set while a real swarm is shown. */
  readonly real?: RealSwarm;
  /** True while a lesson's swarm is shown. Its answers aren't stored, so the user's own come back afterwards. */
  readonly isInLesson?: boolean;
  start(): Promise<void>;
  post(message: ToPage): void;
  /**
   * Offers the user a command to run on `node`. The editor copies it to the clipboard, and the website types it into a
   * terminal.
   */
  copy(command: string, node?: string): Promise<void>;
  /** Connects services to a network. Returns false if the user declines. */
  connect(steps: readonly NetworkStep[]): Promise<boolean>;
  /** Offers the map's repair of a connection. The website has none. */
  repair?(connection: TriedConnection): Promise<unknown>;
  createService(): unknown;
  /** The website's terminals are always open. */
  openTerminal?(): unknown;
  run(command: string, service: RowObject): Promise<unknown>;
}
