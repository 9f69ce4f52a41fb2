// Writes the reference of the editor's commands and settings, from the extension's manifest.
import { commandDescriptions } from '../../src/extension/manifest/command-descriptions';
import type { Command, CommandName } from '../../src/extension/manifest/commands';
import { commands } from '../../src/extension/manifest/commands';
import type { Setting, SettingName } from '../../src/extension/manifest/settings';
import { groups, needsTrust, settings, settingTexts } from '../../src/extension/manifest/settings';
import type { Text } from '../../src/extension/manifest/text';
import { code, table } from './markdown';

function commandRow([name, description]: [string, string]): string[] {
  const command: Command = commands[name as CommandName];
  return [`*${command.title[0]}*`, description, command.palette === false ? 'no' : 'yes', code(`swarmscope.${name}`)];
}

const keyRow = ({ title, key = '' }: Command): string[] => [`Ctrl+K ${key.toUpperCase()}`, `*${title[0]}*`];

export function editorCommands(): string[] {
  const described = Object.values(commandDescriptions).flatMap(Object.keys);
  const missing = Object.keys(commands).filter((name) => !described.includes(name));
  if (missing.length > 0)
    throw new Error(`Describe ${missing.join(', ')} in src/extension/manifest/command-descriptions.ts`);

  const withKeys = Object.values<Command>(commands).filter(({ key }) => key);

  return [
    'Press F1 and type `Swarmscope` to see the commands in the palette. It shows only those that apply at the moment: for example, you can’t cause faults in a real swarm. While the swarm is empty, lists such as *Break Something…* stand for their commands. The few that are never in the palette appear as buttons or in context menus.',
    'Use a command’s ID to bind a key to it, or to call it from another extension. [The guide to the editor](../editor.md) has examples.',
    '## Keys',
    'In a view or tab of Swarmscope, press Ctrl+K, release it, and then press the letter. On a Mac, use Cmd+K.',
    table(['keys', 'command'], withKeys.map(keyRow)),
    ...Object.entries(commandDescriptions).flatMap(([topic, descriptions]) => [
      `## ${topic}`,
      table(['command', 'what it does', 'in the palette', 'ID'], Object.entries(descriptions).map(commandRow)),
    ]),
  ];
}

function factsAbout(setting: Setting): string[] {
  const facts: string[] = [];
  if (setting.default !== null) facts.push(`The default is ${code(JSON.stringify(setting.default))}.`);

  if ('maximum' in setting) facts.push(`Values range from ${setting.minimum} to ${setting.maximum}.`);
  else if ('minimum' in setting) facts.push(`The smallest value is ${setting.minimum}.`);

  if (setting.cluster) facts.push('A change takes effect when you run *Start Over…*.');

  if ('scope' in setting && setting.scope === 'application') facts.push('You can set this only in your user settings.');
  else if (needsTrust(setting)) facts.push('A workspace’s value applies only if you trust the workspace.');
  return facts;
}

function settingSection(name: SettingName): string[] {
  const { text, choices = {} } = settingTexts[name];
  const blocks = [`### ${code(`swarmscope.${name}`)}`, text[0], factsAbout(settings[name]).join(' ')];

  const rows = Object.entries<Text>(choices).map(([value, [meaning]]) => [code(`"${value}"`), meaning]);
  if (rows.length > 0) blocks.push(table(['value', 'meaning'], rows));
  return blocks;
}

export function editorSettings(): string[] {
  const names = Object.keys(settings) as SettingName[];

  return [
    'To change a setting, open the editor’s settings and search for `swarmscope`, or edit `settings.json`:',
    '```json\n{ "swarmscope.nodes": 5, "swarmscope.managers": 3 }\n```',
    ...Object.entries(groups).flatMap(([group, [title]]) => [
      `## ${title}`,
      ...names.filter((name) => settingTexts[name].group === group).flatMap(settingSection),
    ]),
  ];
}
