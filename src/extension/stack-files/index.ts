import * as vscode from 'vscode';
import type { App } from '../app';
import { StackDiagnostics } from './diagnostics';
import { StackDocuments } from './documents';
import { StackLanguage } from './language';
import { registerPages } from './pages';
import { StackQuickFixes } from './quick-fixes';
import { StackNames } from './stack-names';
import { StackVariables } from './variables';

export function registerStackFiles(app: App): StackDocuments {
  const { context } = app;
  const names = new StackNames(context.workspaceState);
  const variables = new StackVariables(app);
  const documents = new StackDocuments(names, variables, () => app.model.objects.services.values());
  const diagnostics = new StackDiagnostics(app, documents);
  registerPages(context);
  context.subscriptions.push(
    diagnostics,
    names,
    variables,
    documents,
    new StackLanguage(app, documents),
    vscode.languages.registerCodeActionsProvider(
      [{ language: 'yaml' }, { language: 'dockercompose' }],
      new StackQuickFixes(diagnostics),
      { providedCodeActionKinds: StackQuickFixes.kinds },
    ),
  );
  return documents;
}
