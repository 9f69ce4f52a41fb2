import * as vscode from 'vscode';
import { messageOf } from '../../api/errors';
import { t } from '../../views/model/l10n';
import { plainText } from '../../views/model/markdown';
import { plainWords } from '../../views/model/plain-words';
import type { DockerCommand } from '../forms/docker-command';
import { notify } from '../ui/notify';
import { showPickError, showPickPrompt } from '../ui/older-editors';
import type { Answer, Asking, InputAsking, PickAsking, PickItem, TypeAsking, Typed, WizardUi } from './wizard';

type Item = vscode.QuickPickItem & Partial<Pick<PickItem, 'value' | 'hint' | 'isFix'>>;

/** Shows a wizard's questions in the editor's quick input, which stays open when it loses the focus. */
export const quickInput: WizardUi = {
  input(asking: InputAsking): Promise<Answer<string>> {
    const box = vscode.window.createInputBox();
    const correction = () => asking.correct?.(box.value.trim());
    const text = () => (asking.password ? box.value : (correction()?.text ?? box.value.trim()));
    const command = () => asking.command?.(asking.check(text()) === undefined ? text() : undefined);
    dress(box, asking, asking.command && command);
    if (asking.password) hide(box);
    const explain = (): void => {
      box.prompt = [asking.prompt, commandLine(command())].filter(Boolean).join(' — ');
    };
    box.placeholder = asking.placeholder;
    box.value = asking.value;
    explain();
    box.onDidChangeValue(explain);
    const complain = (): boolean => {
      const error = asking.check(text());
      const problem = error ?? (box.value === asking.value ? asking.refusal : undefined);
      const meant = correction();
      const offer = meant && {
        message: `${meant.why} ${t('Press Enter to use {0}.', meant.text)}`,
        severity: vscode.InputBoxValidationSeverity.Info,
      };
      box.validationMessage = problem ? plainWords(problem) : offer;
      return error === undefined;
    };
    // Don't validate an empty box yet, so that its prompt shows first.
    if (asking.value !== '' || asking.refusal) complain();
    return new Promise((resolve) => {
      const end = (answer: Answer<string>): void => {
        resolve(answer);
        box.dispose();
      };
      box.onDidChangeValue(complain);
      box.onDidAccept(() => {
        if (complain()) end({ go: 'on', value: text() });
      });
      onBack(box, () => end({ go: 'back', draft: box.value }));
      box.onDidHide(() => end({ go: 'away' }));
      box.show();
    });
  },

  pick(asking: PickAsking): Promise<Answer<readonly string[]>> {
    const list = vscode.window.createQuickPick<Item>();
    const command = () => {
      const values = (asking.many ? list.selectedItems : list.activeItems).flatMap(({ value }) => value ?? []);
      return asking.command?.(asking.many || values.length > 0 ? values : undefined);
    };
    dress(list, asking, asking.command && command);
    list.placeholder = asking.prompt;
    list.canSelectMany = asking.many;
    list.matchOnDescription = true;
    list.items = quickItems(asking.items);
    const picked = list.items.filter(({ value }) => value !== undefined && asking.picked.includes(value));
    if (asking.many) list.selectedItems = picked;
    // Empty `activeItems` would take the focus from the first row, and Enter would do nothing.
    else if (picked.length > 0) list.activeItems = picked;
    if (asking.refusal) showPickError(list, asking.title, plainWords(asking.refusal));
    else if (asking.command) {
      const explain = () => showPickPrompt(list, asking.title, commandLine(command()));
      explain();
      (asking.many ? list.onDidChangeSelection : list.onDidChangeActive)(explain);
    }
    return new Promise((resolve) => {
      const end = (answer: Answer<readonly string[]>): void => {
        resolve(answer);
        list.dispose();
      };
      list.onDidAccept(() => {
        const values = list.selectedItems.flatMap(({ value }) => value ?? []);
        if (!asking.many && values.length === 0) return;
        const error = asking.check(values);
        if (error) showPickError(list, asking.title, plainWords(error));
        else end({ go: 'on', value: values });
      });
      onBack(list, () => end({ go: 'back' }));
      list.onDidHide(() => end({ go: 'away' }));
      list.show();
    });
  },

  type(asking: TypeAsking): Promise<Answer<Typed>> {
    const list = vscode.window.createQuickPick<Item>();
    /** Returns the row that Enter accepts. The active row may still belong to an earlier text. */
    const chosen = (rows = list.activeItems) =>
      list.items.find(({ label }) => label === rows[0]?.label) ?? list.items[0];
    const command = () => {
      const picked = chosen()?.value;
      return picked === undefined ? undefined : asking.command?.({ text: list.value, picked });
    };
    dress(list, asking, asking.command && command);
    list.placeholder = asking.placeholder;
    list.value = asking.value;
    let problem: string | undefined;
    const explain = (): void => {
      if (problem !== undefined) showPickError(list, asking.title, plainWords(problem));
      else {
        const parts = [plainText(chosen()?.hint ?? asking.prompt), list.value && commandLine(command())];
        showPickPrompt(list, asking.title, parts.filter(Boolean).join(' — '));
      }
    };
    const fill = async (): Promise<void> => {
      const text = list.value;
      const items = await Promise.resolve(asking.items(text)).catch(messageOf);
      if (text !== list.value) return;
      problem = typeof items === 'string' ? items : text === asking.value ? asking.refusal : undefined;
      // The items already match the text, so the list must not filter them again.
      list.items = typeof items === 'string' ? [] : quickItems(items).map((item) => ({ ...item, alwaysShow: true }));
      explain();
    };
    let filled = fill();
    list.onDidChangeActive(explain);
    return new Promise((resolve) => {
      const end = (answer: Answer<Typed>): void => {
        resolve(answer);
        list.dispose();
      };
      list.onDidChangeValue(() => {
        filled = fill();
      });
      list.onDidAccept(async () => {
        const selected = list.selectedItems;
        await filled;
        const { value: picked, label, isFix } = chosen(selected) ?? {};
        if (picked === undefined || (isFix && label !== selected[0]?.label)) return;
        const error = asking.check(list.value, picked);
        if (error) showPickError(list, asking.title, plainWords(error));
        else end({ go: 'on', value: { text: list.value, picked } });
      });
      onBack(list, () => end({ go: 'back', draft: { text: list.value, picked: '' } }));
      list.onDidHide(() => end({ go: 'away' }));
      list.show();
    });
  },

  async busy<T>(title: string, work: () => Promise<T>): Promise<T> {
    const box = vscode.window.createInputBox();
    Object.assign(box, {
      title,
      busy: true,
      enabled: false,
      ignoreFocusOut: true,
      prompt: t('Waiting for the engine'),
    });
    // Show the box only if the engine is slow, to avoid flicker.
    const timer = setTimeout(() => box.show(), 300);
    try {
      return await work();
    } finally {
      clearTimeout(timer);
      box.dispose();
    }
  },
};

type Box = vscode.InputBox | vscode.QuickPick<Item>;

function onBack(input: Box, back: () => void): void {
  input.onDidTriggerButton((button) => button === vscode.QuickInputButtons.Back && back());
}

function addButton(input: Box, icon: string, tooltip: string, press: () => unknown): void {
  const button = { iconPath: new vscode.ThemeIcon(icon), tooltip };
  input.buttons = [...input.buttons, button];
  input.onDidTriggerButton((pressed) => pressed === button && press());
}

function hide(box: vscode.InputBox): void {
  box.password = true;
  addButton(box, 'eye', t('Show or Hide the Value'), () => {
    box.password = !box.password;
  });
}

/** The number of a command's characters that a form shows. Copying takes the whole command. */
const mostShown = 320;

function commandLine(command: DockerCommand | undefined): string {
  const shown = command?.shown ?? '';
  return shown && `$ ${plainText(shown.length > mostShown ? `${shown.slice(0, mostShown)}…` : shown)}`;
}

export async function copyCommand({ text, shown }: DockerCommand): Promise<void> {
  await vscode.env.clipboard.writeText(text);
  void notify(
    'information',
    text === shown ? t('The command is copied.') : t('The command is copied, with its hidden values.'),
  );
}

function dress(input: Box, asking: Asking, command?: () => DockerCommand | undefined): void {
  input.title = asking.title;
  input.ignoreFocusOut = true;
  if (asking.steps > 1) {
    input.step = asking.step;
    input.totalSteps = asking.steps;
  }
  if (asking.canGoBack) input.buttons = [vscode.QuickInputButtons.Back];
  if (!command) return;
  addButton(input, 'copy', t('Copy the docker Command'), async () => {
    const made = command();
    if (made) await copyCommand(made);
  });
}

/** Converts items to quick pick rows, with a separator above each group. */
function quickItems(items: readonly PickItem[]): Item[] {
  return items.flatMap((item, index) => {
    const isFirst = item.group !== undefined && item.group !== items[index - 1]?.group;
    const line = { label: item.group ?? '', kind: vscode.QuickPickItemKind.Separator };
    return isFirst ? [line, quickItem(item)] : [quickItem(item)];
  });
}

function quickItem(item: PickItem): Item {
  return {
    label: item.label,
    value: item.value,
    hint: item.hint,
    isFix: item.isFix,
    ...(item.description && { description: item.description }),
    ...(item.detail && { detail: item.detail }),
    ...(item.icon && { iconPath: new vscode.ThemeIcon(item.icon) }),
  };
}
