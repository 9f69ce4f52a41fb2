import * as vscode from 'vscode';
import { isRecord } from '../../formats/collections';
import type { OpenTarget } from '../../views/dns/host';
import { readQuestion } from '../../views/dns/protocol';
import type { App } from '../app';
import { DnsPanel } from './panel';

/**
 * Parses the argument of the DNS command: the query for a connection between services, or a tree row with such a query,
 * a container ID or a service name.
 */
function readTarget(value: unknown): OpenTarget {
  const { containerID, serviceName, dnsQuestion, connection = dnsQuestion } = isRecord(value) ? value : {};
  const { from, name, port } = isRecord(connection) ? connection : {};
  return {
    container: typeof containerID === 'string' ? containerID : undefined,
    service: typeof serviceName === 'string' ? serviceName : undefined,
    connection: readQuestion({
      from,
      name: typeof name === 'string' && typeof port === 'number' ? `${name}:${port}` : name,
    }),
  };
}

export function registerDns(context: vscode.ExtensionContext, app: App): void {
  const panel = new DnsPanel(app);
  context.subscriptions.push(
    vscode.window.registerWebviewViewProvider(DnsPanel.viewType, panel, {
      webviewOptions: { retainContextWhenHidden: true },
    }),
    // Given a DNS question, returns its answer. Otherwise opens the panel for a tree row or a connection.
    vscode.commands.registerCommand('swarmscope.askDns', async (argument?: unknown) => {
      const question = readQuestion(argument);
      if (question) return panel.host.ask(question);
      await panel.open(readTarget(argument));
      return undefined;
    }),
  );
}
