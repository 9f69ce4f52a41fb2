// The one list of the ways to learn. It starts with the tutorial.
import * as vscode from 'vscode';
import { t } from '../../views/model/l10n';
import type { LessonGroup } from '../../views/model/lesson-groups';
import { groupLessons } from '../../views/model/lesson-groups';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { packagedLessons } from '../lessons/catalogue';
import { walkthroughID } from '../manifest/walkthrough';
import { pageEditor } from '../ui/columns';
import { examples } from './catalogue';

type Item = vscode.QuickPickItem & { readonly run?: () => Thenable<unknown> };

const heading = (label: string): Item => ({ label, kind: vscode.QuickPickItemKind.Separator });
const command = (id: string, argument?: string) => () => vscode.commands.executeCommand(`swarmscope.${id}`, argument);

/** The page exists only in English, and needs the editor's Markdown extension. The walkthrough has the same steps. */
async function openTutorial({ extensionUri }: vscode.ExtensionContext): Promise<void> {
  const hasPage =
    vscode.env.language !== 'zh-cn' && vscode.extensions.getExtension('vscode.markdown-language-features');
  const page = vscode.Uri.joinPath(extensionUri, 'docs', 'tutorials', 'discovery.md');

  if (hasPage) await vscode.commands.executeCommand('vscode.openWith', page, pageEditor, vscode.ViewColumn.One);
  else await vscode.commands.executeCommand('workbench.action.openWalkthrough', walkthroughID);
}

/** What the user builds in the tutorial belongs in their own swarm, because a lesson's is deleted. */
async function startTutorial(app: App): Promise<void> {
  if (app.session.isInLesson) await vscode.commands.executeCommand('swarmscope.leaveLesson');
  await openTutorial(app.context);
}

function listLessons(group: LessonGroup): Item[] {
  const { description } = group;
  const lessons = group.lessons.map(({ name, label }) => ({ label, description, run: command('startLesson', name) }));
  return [heading(group.heading), ...lessons];
}

/** With the argument `'tutorial'`, it opens the list's first entry at once. */
export async function learn(app: App, input: CommandInput): Promise<void> {
  if (input.text('id') === 'tutorial') return startTutorial(app);

  const { talk, course, faults } = groupLessons(await packagedLessons(app.context));
  const items: Item[] = [
    {
      label: t('Tutorial'),
      description: t('How services find each other, in ten minutes'),
      run: () => startTutorial(app),
    },
    ...listLessons(talk),
    ...listLessons(course),
    heading(t('Examples')),
    ...examples.map(({ id, title }) => ({
      label: title(),
      description: t('example'),
      run: command('startExample', id),
    })),
    ...listLessons(faults),
    heading(''),
    { label: t('Manual'), run: command('openManual') },
  ];

  const options = { title: t('Learn'), placeHolder: t('Start with the tutorial'), matchOnDescription: true };
  await (await vscode.window.showQuickPick(items, options))?.run?.();
}

/** If `npm start` launched the editor, shows the Swarmscope views. Also opens the tutorial if no tab is open. */
export async function openFirstLook(context: vscode.ExtensionContext): Promise<void> {
  if (!process.env.SWARMSCOPE_FIRST_LOOK) return;

  await vscode.commands.executeCommand('workbench.view.extension.swarmscope');
  if (vscode.window.tabGroups.all.every(({ tabs }) => tabs.length === 0)) await openTutorial(context);
}
