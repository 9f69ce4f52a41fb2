// The one list of the ways to learn. It starts with the tutorial.
import * as vscode from 'vscode';
import { anyMystery } from '../../views/course/mystery-name';
import type { Chapter } from '../../views/course/outline';
import { t } from '../../views/model/l10n';
import type { App } from '../app';
import type { CommandInput } from '../commands/command';
import { readCourse } from '../lessons/catalogue';
import { walkthroughID } from '../manifest/walkthrough';
import { pageEditor } from '../ui/columns';
import { examples } from './catalogue';

interface Item extends vscode.QuickPickItem {
  /** A lesson's name. */
  readonly name?: string;
  readonly run?: () => Thenable<unknown>;
  readonly opens?: Section;
}

interface Section {
  readonly heading: string;
  readonly rows: readonly Item[];
  /** The list shows this in place of the folded rows. Without it, the list always shows the rows. */
  readonly summary: string | undefined;
}

const separator = (label: string): Item => ({ label, kind: vscode.QuickPickItemKind.Separator });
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

const icons = { new: 'circle-large-outline', begun: 'play-circle', finished: 'pass-filled' };

function listChapter({ heading, description, lessons }: Chapter): Section {
  const rows = lessons.map(({ name, label, state }) => ({
    name,
    label,
    description: {
      new: description,
      begun: `${t('continue')} · ${description}`,
      finished: `${t('done')} · ${description}`,
    }[state],
    iconPath: new vscode.ThemeIcon(name === anyMystery ? 'search' : icons[state]),
    run: command('startLesson', name),
  }));
  const done = lessons.filter(({ state }) => state === 'finished').length;
  const isMysteries = lessons.some(({ name }) => name === anyMystery);
  return { heading, rows, summary: isMysteries ? undefined : t('{0} of {1} done', done, lessons.length) };
}

function listExamples(): Section {
  const rows = examples.map(({ id, title }) => ({
    label: title(),
    description: t('example'),
    run: command('startExample', id),
  }));
  return { heading: t('Examples'), rows, summary: t('larger applications') };
}

/** Without a search, only one section shows its rows, so that the list fits on the screen. */
function drawSection(section: Section, isOpen: boolean): Item[] {
  const { heading, rows, summary } = section;
  if (isOpen || summary === undefined) return [separator(heading), ...rows, separator('')];
  return [{ label: heading, description: summary, iconPath: new vscode.ThemeIcon('chevron-right'), opens: section }];
}

/** With the argument `'tutorial'`, it opens the list's first entry at once. */
export async function learn(app: App, input: CommandInput): Promise<void> {
  if (input.text('id') === 'tutorial') return startTutorial(app);

  const { chapters, next } = await readCourse(app.context);
  const sections = [...chapters.map(listChapter), listExamples()];
  const tutorial: Item = {
    label: t('Tutorial'),
    description: t('How services find each other, in ten minutes'),
    iconPath: new vscode.ThemeIcon('mortar-board'),
    run: () => startTutorial(app),
  };
  const manual = { label: t('Manual'), iconPath: new vscode.ThemeIcon('book'), run: command('openManual') };
  const nextRow = sections.flatMap(({ rows }) => rows).find(({ name }) => next !== undefined && name === next);

  const list = vscode.window.createQuickPick<Item>();
  list.title = t('Learn');
  list.placeholder = nextRow
    ? t('Go on with the selected lesson, or type to search')
    : t('Start with the tutorial, or type to search');
  list.matchOnDescription = true;

  let open = sections.find(({ rows }) => nextRow && rows.includes(nextRow));
  let isSearch = false;
  const draw = (selected: Item | undefined): void => {
    list.items = [tutorial, ...sections.flatMap((one) => drawSection(one, isSearch || one === open)), manual];
    if (selected) list.activeItems = [selected];
  };
  draw(nextRow);

  const chosen = await new Promise<Item | undefined>((resolve) => {
    list.onDidChangeValue((value) => {
      if (isSearch === (value !== '')) return;
      isSearch = !isSearch;
      draw(undefined);
    });
    list.onDidAccept(() => {
      const [item] = list.selectedItems;
      if (item?.run) resolve(item);
      if (!item?.opens) return;

      open = item.opens;
      draw(open.rows[0]);
    });
    list.onDidHide(() => resolve(undefined));
    list.show();
  });
  list.dispose();
  await chosen?.run?.();
}

/** If `npm start` launched the editor, shows the Swarmscope views. Also opens the tutorial if no tab is open. */
export async function openFirstLook(context: vscode.ExtensionContext): Promise<void> {
  if (!process.env.SWARMSCOPE_FIRST_LOOK) return;

  await vscode.commands.executeCommand('workbench.view.extension.swarmscope');
  if (vscode.window.tabGroups.all.every(({ tabs }) => tabs.length === 0)) await openTutorial(context);
}
