// Narrows a command's picker to the objects on which the command can work.
import type * as vscode from 'vscode';
import type { NetworkResource, Node, Service } from '../../api';
import type { RowObject } from '../../views/model/rows/rows';
import type { App } from '../app';

export interface Choices {
  readonly fits: (object: RowObject) => boolean;
  /** The message for a swarm in which none fits. */
  readonly none: string;
  /** Replaces the usual texts beside an entry. */
  readonly describe?: (id: string) => Omit<vscode.QuickPickItem, 'label'>;
}

const choicesAmong = <T>(find: (id: string) => T | undefined, fits: (one: T) => boolean, none: string): Choices => ({
  fits({ id }) {
    const found = find(id);
    return found !== undefined && fits(found);
  },
  none,
});

export const serviceChoices = ({ model }: App, fits: (service: Service) => boolean, none: string): Choices =>
  choicesAmong((id) => model.objects.services.get(id), fits, none);

export const nodeChoices = ({ model }: App, fits: (node: Node) => boolean, none: string): Choices =>
  choicesAmong((id) => model.objects.nodes.get(id), fits, none);

const dockersNetworks = new Set(['bridge', 'host', 'none', 'docker_gwbridge']);

/** False for the networks that Docker makes by itself. */
export const isOwnNetwork = ({ Name, Ingress }: NetworkResource): boolean => !dockersNetworks.has(Name) && !Ingress;
