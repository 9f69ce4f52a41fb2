import type { App } from '../app';
import { registerConvert } from '../convert';
import { registerReadImages } from '../images';
import { registerPreview } from '../preview';
import { registerSnippets } from '../snippets';
import { StackDiagnostics } from './diagnostics';
import { StackDocuments } from './documents';
import { StackLanguage } from './language';
import { OtherStacks } from './other-stacks';
import { registerPages } from './pages';
import { checkProjectFiles } from './project-diagnostics';
import { StackProjects } from './projects';
import { StackQuickFixes } from './quick-fixes';
import { StackNames } from './stack-names';
import { TraefikStacks } from './traefik';
import { currentSwarm, StackVariables } from './variables';

export function registerStackFiles(app: App): StackDocuments {
  const { context } = app;
  const projects: StackProjects = new StackProjects(() => {
    variables.refresh();
    names.refresh();
  });
  const names = new StackNames(
    context.workspaceState,
    () => currentSwarm(app),
    (file) => projects.namesOf(file),
  );
  const variables = new StackVariables(app);
  const documents = new StackDocuments(names, variables, projects, () => app.model.objects.services.values());
  const otherStacks = new OtherStacks(documents);
  const traefikStacks = new TraefikStacks(otherStacks);
  const diagnostics = new StackDiagnostics(app, documents, otherStacks);
  registerPages(context);
  registerSnippets(context, documents, traefikStacks);
  registerPreview(app, documents, diagnostics);
  registerConvert(app);
  registerReadImages(app, documents);
  context.subscriptions.push(
    diagnostics,
    projects,
    checkProjectFiles(),
    names,
    variables,
    documents,
    otherStacks,
    new StackLanguage(app, documents, otherStacks, traefikStacks),
    new StackQuickFixes(diagnostics, documents).register(),
  );
  return documents;
}
