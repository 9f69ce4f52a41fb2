import type * as vscode from 'vscode';
import type { EngineClient } from '../client/engine-client';
import type { ClusterModel } from '../views/model/cluster-model';
import type { OpenCluster, Session } from '../views/session';
import type { Travel } from '../views/timeline/travel';
import type { RealPlace } from './cluster/real';

/** What all faces share. Each face gets this, registers what it adds, and knows no other face. */
export interface App {
  readonly context: vscode.ExtensionContext;
  readonly log: vscode.LogOutputChannel;
  /** Opens the cluster when it is first needed. */
  readonly session: Session;
  /** The client of the cluster on show; its requests wait until the cluster is open. */
  readonly client: EngineClient;
  readonly model: ClusterModel;
  /** Which moment of the simulation's history is on show; `model.clock.present` tells that it is an earlier one. */
  readonly travel: Travel;
  /** Fires after services, tasks, nodes or networks changed. */
  readonly onDidChange: vscode.Event<void>;
  /** Fires after something was done to the simulation itself (time, faults, reset), with the path of the request. */
  readonly onDidChangeLab: vscode.Event<string>;
  /** Fires just before the editor connects to a real cluster or leaves one. */
  readonly onWillSwitch: vscode.Event<void>;
  /** Opens the cluster and follows it; the same promise until it is started over. `again`: a failed start is repeated. */
  start(again?: boolean): Promise<void>;
  /** A factory-new cluster by the present settings. */
  startOver(): Promise<void>;
  /** Opens a simulation that ended by itself; `undo`: as it was before its last change. */
  openAgain(undo: boolean): Promise<void>;
  /** The context or host of the real swarm on show; undefined while it is the simulation. */
  readonly real: string | undefined;
  /** The context or the whole address that `real` stands for. */
  readonly realLabel: string | undefined;
  /** Name of the real swarm that the simulation on show is a copy of, if it is one. */
  readonly copyOf: string | undefined;
  /** Name of the file whose cluster is on show, if one is. */
  readonly file: string | undefined;
  /** Shows the cluster of a file, which can only be looked at; undefined shows the simulation again. */
  showFile(shown: { readonly name: string; readonly cluster: OpenCluster } | undefined): Promise<void>;
  /** Shows a real cluster. When it cannot be reached, the simulation stays, and the promise rejects. */
  connect(place: RealPlace, readOnly?: boolean): Promise<void>;
  /** Whether the current cluster refuses changes: a read-only connection, a file, or the swarm of another window. */
  readonly readOnly: boolean;
  /** Switches the connection to the real cluster; `model.onDidChange` fires. */
  setReadOnly(readOnly: boolean): void;
  /** Lends a connection to the current real cluster that outlasts a switch, so that work which has begun can clean up. */
  withOwnConnection<T>(act: (client: EngineClient) => Promise<T>): Promise<T>;
  /** Shows the simulation again. */
  disconnect(): Promise<void>;
  /** Follows the cluster on show anew. */
  reconnect(): Promise<void>;
}

/** What `activate` returns, for tests and other extensions. */
export interface SwarmscopeApi {
  readonly client: EngineClient;
  /** Resolves when the cluster is open and listed; asking for it opens it. */
  readonly ready: Promise<void>;
  /** The rows of a tree, as texts: for tests. */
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
