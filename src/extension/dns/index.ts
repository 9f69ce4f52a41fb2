import * as vscode from 'vscode';
import { readQuestion } from '../../views/dns/protocol';
import type { App } from '../app';
import { DnsPanel } from './panel';

/** What a tree item may hand over: the container of its task, or the name of its service. */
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

/** Registers the DNS panel and its commands. */
export function registerDns(context: vscode.ExtensionContext, app: App): void {
  const panel = new DnsPanel(app);
  context.subscriptions.push(
    panel,
    vscode.window.registerWebviewViewProvider(DnsPanel.viewType, panel, {
      webviewOptions: { retainContextWhenHidden: true },
    }),
    // With a question as argument it is asked at once and the answer returned. Else the panel opens, and answers for a row.
    vscode.commands.registerCommand('swarmscope.askDns', async (argument?: unknown) => {
      const question = readQuestion(argument);
      if (question) return panel.host.ask(question);
      const { containerID, serviceName } = readTarget(argument);
      await panel.open({ container: containerID, service: serviceName });
      return undefined;
    }),
  );
}
