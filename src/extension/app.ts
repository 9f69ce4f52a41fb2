import type * as vscode from 'vscode';
import type { ProfileName } from '../api';
import type { EngineClient } from '../client/engine-client';
import type { NodeEngines } from '../client/engines/node-engines';
import type { LiveConnections } from '../views/connections/live-connections';
import type { ClusterModel } from '../views/model/cluster-model';
import type { OpenCluster, Session } from '../views/session';
import type { TimeTravel } from '../views/timeline/time-travel';
import type { RealTarget } from './cluster/real';

/**
 * The state that all of the extension's features share. Each feature registers itself with this object, and knows no
 * other feature.
 */
export interface App {
  readonly context: vscode.ExtensionContext;
  readonly log: vscode.LogOutputChannel;
  /** The session, which opens the cluster on first use. */
  readonly session: Session;
  /** The active cluster's client. Its requests wait until the cluster is open. */
  readonly client: EngineClient;
  /** The engines of the active swarm's nodes. It never asks the user anything; `askingEngines` does. */
  readonly engines: NodeEngines;
  readonly model: ClusterModel;
  readonly connections: LiveConnections;
  /**
   * Selects the point in the simulation's history that the views show. `model.clock.present` is set while they show the
   * past.
   */
  readonly travel: TimeTravel;
  /** Fires after services, tasks, nodes or networks changed. */
  readonly onDidChange: vscode.Event<void>;
  /** Fires with the request's path after an action on the simulation itself (time, faults, reset). */
  readonly onDidChangeLab: vscode.Event<string>;
  /** Fires just before the editor connects to a real cluster or leaves one. */
  readonly onWillSwitch: vscode.Event<void>;
  /**
   * Opens the cluster and subscribes to it. Returns the same promise until the user runs *Start Over*. With `again`,
   * retries a failed start.
   */
  start(again?: boolean): Promise<void>;
  /**
   * Replaces the simulation with a new one, built from the current settings or the lesson, or with another version of
   * Docker. Returns the history that keeps the previous one, if any.
   */
  startOver(profile?: ProfileName): Promise<string | undefined>;
  /** Replaces the user's own swarm with a journal's. Returns the history that keeps the previous one. */
  loadSwarm(journal: string, name: string): Promise<string | undefined>;
  /** Shows the simulation of the lesson that was saved last, with a new swarm if `fresh`. */
  enterLesson(fresh: boolean): Promise<void>;
  /** Returns to the user's own simulation. */
  leaveLesson(): Promise<void>;
  /** Reopens a simulation that crashed. With `undo`, its last change is dropped. */
  openAgain(undo: boolean): Promise<void>;
  /** The active real swarm's context or host name; undefined for the simulation. */
  readonly real: string | undefined;
  /** The real swarm's context name or full address. */
  readonly realLabel: string | undefined;
  /** The address of the real swarm's manager. */
  readonly realHost: string | undefined;
  /** The name of the real swarm that the simulation was copied from, if any. */
  readonly copyOf: string | undefined;
  /** The name of the file that the active cluster was opened from, if any. */
  readonly file: string | undefined;
  /** Shows a file's cluster, read only. Undefined returns to the simulation. */
  showFile(shown: { readonly name: string; readonly cluster: OpenCluster } | undefined): Promise<void>;
  /** Switches to a real cluster. If it is unreachable, rejects and keeps the simulation. */
  connect(place: RealTarget, readOnly?: boolean): Promise<void>;
  /** True if the active cluster refuses changes: a read-only connection, a file, or another window's swarm. */
  readonly readOnly: boolean;
  /** Makes the real connection read only or writable, and fires `model.onDidChange`. */
  setReadOnly(readOnly: boolean): void;
  /**
   * Runs `act` on a separate connection to the real cluster. That connection stays open if the editor switches swarms,
   * so that running work can clean up.
   */
  withOwnConnection<T>(act: (client: EngineClient, engines: NodeEngines) => Promise<T>): Promise<T>;
  disconnect(): Promise<void>;
  reconnect(): Promise<void>;
}

/** The result of `activate`, for tests and other extensions. */
export interface SwarmscopeApi {
  readonly client: EngineClient;
  /** Resolves when the cluster is open and listed. Reading this property opens the cluster. */
  readonly ready: Promise<void>;
  /** Returns a tree's rows as text, for tests. */
  rows(view: TreeName): RowTexts[];
}

export type TreeName = 'nodes' | 'services' | 'networks' | 'data';

export interface RowTexts {
  readonly id: string;
  readonly label: string;
  readonly description: string;
  readonly context: string;
  readonly tooltip: string;
  readonly children: RowTexts[];
}
