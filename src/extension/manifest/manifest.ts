import type { Command, CommandName } from './commands';
import { commands } from './commands';
import { enablementOf } from './enablement';
import { lessonLanguage } from './lesson-language';
import type { Entry } from './menus';
import { menus, submenus } from './menus';
import type { Setting, SettingName } from './settings';
import { groups, needsTrust, settings, settingTexts } from './settings';
import type { Text } from './text';
import { Texts } from './text';
import { viewContributions } from './views';
import { walkthroughs } from './walkthrough';

/** VS Code doesn't say which webview has the focus, so ours count while they show and no other control has it. */
const inOwnWebview =
  '!inputFocus && !listFocus && (activeWebviewPanelId =~ /^swarmscope\\./ || view.swarmscope.dns.visible || view.swarmscope.timeline.visible)';

/** On a Mac, Cmd+K clears the terminal, and any chord that starts with it would win there. */
const inOwnView = `!terminalFocus && (focusedView =~ /^swarmscope\\./ || ${inOwnWebview})`;

/** Builds `contributes` and `capabilities` of `package.json`, and their texts. `npm run manifest` writes them. */
export function manifest() {
  const texts = new Texts();
  const category = texts.add('category', ['Swarmscope', 'Swarmscope']);
  const all = Object.entries<Command>(commands);
  const contributes = {
    ...viewContributions(texts),
    commands: all.map(([name, command]) => ({
      command: `swarmscope.${name}`,
      title: texts.add(`command.${name}`, command.title),
      category,
      ...(command.icon && { icon: `$(${command.icon})` }),
      ...(enablementOf(command) && { enablement: enablementOf(command) }),
    })),
    keybindings: all.flatMap(([name, { key }]) =>
      key === undefined
        ? []
        : {
            command: `swarmscope.${name}`,
            key: `ctrl+k ${key}`,
            mac: `cmd+k ${key}`,
            when: inOwnView,
          },
    ),
    submenus: Object.entries(submenus).map(([name, label]) => ({
      id: `swarmscope.${name}`,
      label: texts.add(`submenu.${name}`, label),
    })),
    menus: Object.fromEntries(
      Object.entries({ ...menus, commandPalette: palette(all) }).map(([place, entries]) => [
        place,
        entries.map(({ when, group, ...entry }) => ({
          ...('command' in entry
            ? { command: `swarmscope.${entry.command}` }
            : { submenu: `swarmscope.${entry.submenu}` }),
          ...(when && { when }),
          ...(group && { group }),
        })),
      ]),
    ),
    configuration: Object.entries(groups).map(([group, title]) => ({
      title: texts.add(`settings.${group}`, title),
      properties: Object.fromEntries(
        (Object.keys(settings) as SettingName[]).flatMap((name, index) =>
          settingTexts[name].group === group
            ? [[`swarmscope.${name}`, { order: index + 1, ...property(name, settings[name], texts) }]]
            : [],
        ),
      ),
    })),
    walkthroughs: walkthroughs(texts),
    customEditors: [
      {
        viewType: 'swarmscope.shared',
        displayName: texts.add('editor.shared', ['Swarm with Its History', '带历史的集群']),
        selector: [{ filenamePattern: '*.swarmscope' }],
        priority: 'default',
      },
    ],
    notebooks: [
      {
        type: 'swarmscope.lesson',
        displayName: texts.add('notebook.lesson', ['Swarm Lesson', '集群课程']),
        selector: [{ filenamePattern: '*.swarmbook.md' }],
      },
    ],
    terminal: {
      profiles: [
        {
          id: 'swarmscope.terminal',
          title: texts.add('terminal.title', ['Swarm', 'Swarm']),
          icon: 'type-hierarchy-sub',
        },
      ],
    },
    // Outside the workspace, the Markdown preview loads pictures only from the page's own folder, and from extensions
    // that contribute a style. The manual's tutorials need pictures from another folder.
    'markdown.previewStyles': ['./media/manual.css'],
    yamlValidation: ['yml', 'yaml'].flatMap((ending) => [
      { fileMatch: `*.swarmtest.${ending}`, url: './media/schemas/scenario.json' },
      { fileMatch: `swarmscope.${ending}`, url: './media/schemas/project.json' },
    ]),
    // Lesson cells have their own shell language, so that their long lines wrap.
    languages: [{ id: lessonLanguage, aliases: ['Shell'], configuration: './syntaxes/lesson-language.json' }],
    configurationDefaults: {
      [`[${lessonLanguage}]`]: { 'editor.wordWrap': 'on', 'editor.inlayHints.maximumLength': 0 },
    },
    grammars: [
      { language: lessonLanguage, scopeName: 'source.shell.lesson', path: './syntaxes/lesson.json' },
      { scopeName: 'swarmscope.templates.injection', path: './syntaxes/templates.json', injectTo: ['source.yaml'] },
    ],
    // These snippets are for Insert Snippet and key bindings. They have no `prefix`, which keeps them out of
    // completion. The editor can filter snippets only by path, so `exclude` in `stack.json` lists the usual Kubernetes
    // paths.
    snippets: [
      { language: 'yaml', path: './media/snippets/stack.json' },
      { language: 'dockercompose', path: './media/snippets/stack.json' },
      { language: 'shellscript', path: './media/snippets/shell.json' },
      { language: lessonLanguage, path: './media/snippets/shell.json' },
    ],
  };
  const capabilities = {
    untrustedWorkspaces: {
      supported: 'limited',
      description: texts.add('untrustedWorkspaces', [
        'In an untrusted workspace, Swarmscope ignores the workspace’s aliases and any other setting that could run a command, write a file or open a connection.',
        '在不受信任的工作区中，Swarmscope 会忽略工作区的别名，以及其他可能引发命令、写入或连接的设置。',
      ]),
      restrictedConfigurations: Object.entries<Setting>(settings).flatMap(([name, setting]) =>
        needsTrust(setting) ? `swarmscope.${name}` : [],
      ),
    },
    virtualWorkspaces: {
      supported: 'limited',
      description: texts.add('virtualWorkspaces', [
        'In a desktop editor, the Swarm terminal and scripts use local files, not those of a virtual folder.',
        '在桌面版编辑器中，Swarm 终端和脚本使用本机上的文件，而不是虚拟文件夹中的文件。',
      ]),
    },
  };
  return { contributes, capabilities, english: texts.english, chinese: texts.chinese };
}

/** Returns the entries that hide commands from the palette, always or conditionally. */
function palette(all: readonly [string, Command][]): Entry[] {
  return all.flatMap(([name, { palette: when }]) =>
    when === undefined ? [] : [{ command: name as CommandName, when: when || 'false' }],
  );
}

function property(name: SettingName, setting: Setting, texts: Texts) {
  const { text, choices } = settingTexts[name];
  const [english, chinese] = text;
  const description: Text = setting.cluster
    ? [
        `${english} A change takes effect when you run the command *Start Over…*.`,
        `${chinese}更改在运行命令“重新开始…”后生效。`,
      ]
    : text;
  return {
    ...schema(setting),
    scope: ('scope' in setting && setting.scope) || 'resource',
    ...(setting.type === 'choice' && {
      enumDescriptions: setting.choices.map((choice) =>
        texts.add(`setting.${name}.${choice}`, (choices as Readonly<Record<string, Text>>)[choice]!),
      ),
    }),
    markdownDescription: texts.add(`setting.${name}`, description),
  };
}

function schema(setting: Setting) {
  switch (setting.type) {
    case 'boolean':
      return { type: 'boolean', default: setting.default };
    case 'number':
    case 'integer': {
      const { type, cluster: _, isHarmless: __, ...limits } = setting;
      return { type: setting.default === null ? [type, 'null'] : type, ...limits };
    }
    case 'choice':
      return { type: 'string', default: setting.default, enum: setting.choices };
    case 'texts':
      return { type: 'array', items: { type: 'string' }, default: setting.default };
    case 'names':
      return { type: 'object', default: setting.default, additionalProperties: { type: 'string' } };
  }
}
