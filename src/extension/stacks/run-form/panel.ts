import * as vscode from 'vscode';
import { t } from '../../../views/model/l10n';
import { pageHtml } from '../../../views/page-html';
import { showPage } from '../../ui/webview-page';
import type { Answer, Form, ToPage } from './protocol';
import { readFromPage } from './protocol';

const body = `<main><form id="form">
<h1 id="title"></h1>
<section id="name"><h2 id="name-title" data-text="name"></h2><p data-text="aboutName"></p><input id="stack" aria-labelledby="name-title" spellcheck="false"></section>
<section id="stacks"><h2 data-text="stacks"></h2><p data-text="aboutStacks"></p><ol id="stack-list"></ol><ul id="left-out" role="list"></ul></section>
<section id="variables"><h2 data-text="variables"></h2><p data-text="aboutVariables"></p><div id="fields"></div></section>
<section id="files"><h2 data-text="files"></h2><p data-text="aboutFiles"></p><ul id="file-list" role="list"></ul></section>
<section id="commands"><h2 data-text="commands"></h2><p data-text="aboutCommands"></p><pre tabindex="0"></pre></section>
<div class="buttons"><button type="submit" class="primary" data-text="run"></button><button type="button" id="cancel" data-text="cancel"></button></div>
</form></main>`;

let open: vscode.WebviewPanel | undefined;

/** Shows the form in its own tab and returns the answer, or undefined if the user cancels. */
export function askInForm(extension: vscode.Uri, form: Form): Promise<Answer | undefined> {
  open?.dispose();
  const panel = vscode.window.createWebviewPanel('swarmscope.runForm', form.title, vscode.ViewColumn.Active);
  open = panel;
  panel.iconPath = new vscode.ThemeIcon('play');
  return new Promise((resolve) => {
    panel.onDidDispose(() => {
      if (open === panel) open = undefined;
      resolve(undefined);
    });
    panel.webview.onDidReceiveMessage((raw) => {
      const message = readFromPage(raw);
      if (message?.kind === 'ready') {
        const files = form.files.map((file) => vscode.workspace.asRelativePath(file));
        const content: ToPage = { ...form, files, strings: { ...strings(), ...(form.stacks && stringsForSeveral()) } };
        void panel.webview.postMessage(content);
        return;
      }
      if (message?.kind === 'run') resolve(message);
      if (message) panel.dispose();
    });
    void showPage(panel.webview, extension, 'run-form', (options) =>
      pageHtml(form.stacks ? form.title : t('Run It Here'), body, options),
    );
  });
}

const stringsForSeveral = () => ({
  aboutVariables: t('The stacks use these variables. Swarmscope remembers your values for the simulated swarm.'),
  aboutCommands: t(
    'The stacks need resources that the simulated swarm lacks, so Swarmscope adds them. On a real swarm, you would run these commands.',
  ),
});

const strings = () => ({
  name: t('Name of the stack'),
  aboutName: t('The stack’s name is the prefix of its services, networks and volumes.'),
  badName: t('Use letters, digits, "-" and "_". Start and end with a letter or digit.'),
  stacks: t('Stacks'),
  aboutStacks: t('Swarmscope deploys the stacks to the simulated swarm in this order.'),
  variables: t('Variables'),
  aboutVariables: t('The file uses these variables. Swarmscope remembers your values for the simulated swarm.'),
  files: t('Missing files'),
  aboutFiles: t('These files don’t exist. The simulation gives the services empty files instead.'),
  commands: t('Additions to the simulated swarm'),
  aboutCommands: t(
    'The stack file needs resources that the simulated swarm lacks, so Swarmscope adds them. On a real swarm, you would run these commands.',
  ),
  run: t('Run'),
  cancel: t('Cancel'),
});
