import * as vscode from 'vscode';
import { readQuestion } from '../../views/dns/protocol';
import type { App } from '../app';
import { DnsPanel } from './panel';

/** A tree item's argument: its task's container, or its service's name. */
interface AskTarget {
  readonly containerID?: string;
  readonly serviceName?: string;
}

function readTarget(value: unknown): AskTarget {
  const { containerID, serviceName } = (typeof value === 'object' && value !== null ? value : {}) as Record<
    string,
    unknown
  >;
  return {
    containerID: typeof containerID === 'string' ? containerID : undefined,
    serviceName: typeof serviceName === 'string' ? serviceName : undefined,
  };
}

export function registerDns(context: vscode.ExtensionContext, app: App): void {
  const panel = new DnsPanel(app);
  context.subscriptions.push(
    panel,
    vscode.window.registerWebviewViewProvider(DnsPanel.viewType, panel, {
      webviewOptions: { retainContextWhenHidden: true },
    }),
    // Given a DNS question, returns its answer. Otherwise opens the panel for a tree row.
    vscode.commands.registerCommand('swarmscope.askDns', async (argument?: unknown) => {
      const question = readQuestion(argument);
      if (question) return panel.host.ask(question);
      const { containerID, serviceName } = readTarget(argument);
      await panel.open({ container: containerID, service: serviceName });
      return undefined;
    }),
  );
}
