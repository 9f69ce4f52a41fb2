import type { CommandName } from './commands';
import { composeFileName } from './compose-file-name';
import { whenDesktop, whenSimulated } from './conditions';
import type { Text } from './text';

export const submenus = {
  break: ['Break', '制造故障'],
  update: ['Update', '更新'],
  more: ['More', '更多'],
  stackFile: ['Stack File', '堆栈文件'],
} satisfies Record<string, Text>;

export type Entry = ({ readonly command: CommandName } | { readonly submenu: keyof typeof submenus }) & {
  /** The menu group and the position in it. `inline` makes the entry a button on the row. */
  readonly group?: string;
  readonly when?: string;
};

interface ObjectEntry {
  /** Matches the `contextValue` of the rows that have this entry. */
  readonly row: RegExp;
  readonly treesOnly?: boolean;
}

const anyObject = / (node|service|task|network|container|secret|config|volume) /;

/** Matches the commands and submenus that act on all selected rows. The menu of a multi-selection shows only these. */
const forSeveral = /^(remove|update$|restartService|(drain|pause|activate)Node)/;

/**
 * The context menus of nodes, services, tasks, networks and containers, in the trees and the topology. All have the
 * same groups: change, break, look, data and remove. None has more than eight entries.
 */
const objects: readonly (Entry & ObjectEntry)[] = [
  { command: 'scaleService', row: / service replicated(?!.* (paused|repairable|lacks-variable) )/, group: 'inline@1' },
  { command: 'addMissingVariable', row: / service .*lacks-variable /, group: 'inline@1' },
  { command: 'rollbackService', row: / service .*previous paused /, group: 'inline@1' },
  { command: 'repairConnection', row: / repairable /, group: 'inline@1' },
  { command: 'showLogs', row: / service /, group: 'inline@2' },
  { command: 'askDns', row: / service /, group: 'inline@3' },
  { command: 'askDns', row: / connection .*dns /, group: 'inline@3' },
  { command: 'openInBrowser', row: / connection .*url /, group: 'inline@4' },
  { command: 'explainTask', row: / task /, group: 'inline@1' },
  { command: 'showLogs', row: / task /, group: 'inline@2' },
  { command: 'drainNode', row: / node \w+ active ready (?!.*cut )/, group: 'inline@1' },
  { command: 'activateNode', row: / node \w+ (pause|drain) /, group: 'inline@1' },
  { command: 'powerOnNode', row: / node .*off /, group: 'inline@2', when: whenSimulated },
  { command: 'healFault', row: / node .*cut /, group: 'inline@2', when: whenSimulated },
  { command: 'inspect', row: / network /, group: 'inline@1' },
  { command: 'openShell', row: / container running /, group: 'inline@1' },

  { command: 'repairConnection', row: / repairable /, group: '1_change@0', treesOnly: true },
  { command: 'scaleService', row: / service replicated/, group: '1_change@1' },
  { command: 'activateNode', row: / node \w+ (pause|drain) /, group: '1_change@1' },
  { command: 'drainNode', row: / node \w+ (active|pause) /, group: '1_change@2' },
  { command: 'pauseNode', row: / node \w+ (active|drain) /, group: '1_change@3' },
  { submenu: 'update', row: / (service|node) /, group: '1_change@4' },

  { command: 'healFault', row: / node .*cut /, group: '2_break@0', when: whenSimulated },
  { command: 'powerOffNode', row: / node (?!.*off )/, group: '2_break@1', when: whenSimulated },
  { command: 'powerOnNode', row: / node .*off /, group: '2_break@2', when: whenSimulated },
  { submenu: 'break', row: / (node|container running) | task .*container /, group: '2_break@3', when: whenSimulated },

  { command: 'explainTask', row: / task /, group: '3_look@1' },
  { command: 'showLogs', row: / (service|task) /, group: '3_look@2' },
  { command: 'openShell', row: / task .*(container|looping) | container running /, group: '3_look@3' },
  { command: 'askDns', row: / (container|service) /, group: '3_look@4' },
  { command: 'askDns', row: / connection .*dns /, group: '3_look@4', treesOnly: true },
  { command: 'openInBrowser', row: / connection .*url /, group: '3_look@5', treesOnly: true },

  { command: 'inspect', row: / (service|task|network|container|secret|config|volume) /, group: '8_data@1' },
  { submenu: 'more', row: anyObject, group: '8_data@2' },

  { command: 'removeService', row: / service /, group: '9_remove@1' },
  { command: 'removeNode', row: / node /, group: '9_remove@1' },
  { command: 'removeNetwork', row: / network swarm /, group: '9_remove@1' },
];

const updates: readonly (Entry & ObjectEntry)[] = [
  { command: 'updateImage', row: / service /, group: '1_change@1' },
  { command: 'updateService', row: / service /, group: '1_change@2' },
  { command: 'showRollout', row: / service /, group: '1_change@3' },
  { command: 'restartService', row: / service /, group: '1_change@4' },
  { command: 'rollbackService', row: / service .*previous /, group: '1_change@5' },
  { command: 'promoteNode', row: / node worker /, group: '1_change@1' },
  { command: 'demoteNode', row: / node manager /, group: '1_change@1' },
  { command: 'editNodeLabels', row: / node /, group: '1_change@2' },
];

const more: readonly (Entry & ObjectEntry)[] = [
  { command: 'showService', row: / service /, group: '1_look@1' },
  { command: 'openServiceFile', row: / service /, group: '1_look@2' },
  { command: 'openSwarmTerminal', row: / node /, group: '1_look@1' },
  { command: 'sendHttp', row: / task .*container | container running /, group: '1_look@1', when: whenSimulated },
  { command: 'showTopology', row: / (node|service|task|network) /, group: '1_look@3', when: '!webviewId' },
  { command: 'showHistory', row: / (task|service|node) /, group: '1_look@4', when: whenSimulated },

  { command: 'inspect', row: / node /, group: '2_data@1' },
  { command: 'showNetworkDb', row: / node /, group: '2_data@2', when: whenSimulated },
  { command: 'copyName', row: anyObject, group: '2_data@3' },
  { command: 'copyId', row: anyObject, group: '2_data@4' },
];

/** The context menus of secrets, configs and volumes, and of their group rows. */
const data: readonly (Entry & ObjectEntry)[] = [
  ...['inline@1', '1_change@1'].flatMap(
    (group) =>
      [
        { command: 'createSecret', row: / secrets /, group },
        { command: 'createConfig', row: / configs /, group },
        { command: 'createVolume', row: / volumes /, group },
        { command: 'addSecretToService', row: / (secret|config) /, group },
        { command: 'rotateSecret', row: / secret /, group },
        { command: 'rotateConfig', row: / config /, group },
        { command: 'showConfig', row: / config /, group },
      ] as const,
  ),
  { command: 'removeSecret', row: / secret /, group: '9_remove@1' },
  { command: 'removeConfig', row: / config /, group: '9_remove@1' },
  { command: 'removeVolume', row: / volume /, group: '9_remove@1' },
];

const trees = 'view =~ /^swarmscope\\.(nodes|services|networks|stacks|data)$/';
const topology = "webviewId == 'swarmscope.topology'";
const mainTrees = 'view =~ /^swarmscope\\.(nodes|services|networks)$/';
const nodes = 'view == swarmscope.nodes';
const services = 'view == swarmscope.services';
const swarmMode = '!swarmscope.oldEra';
const stackTrees = 'view =~ /^swarmscope\\.(services|stacks)$/';
const stackRow = `${stackTrees} && viewItem =~ / stack /`;
const stackEditor = 'swarmscope.stackFile && resourceLangId =~ /^(yaml|dockercompose)$/';
const outageRow = 'view =~ /^swarmscope\\./ && viewItem =~ / outage /';
const dockerScript = 'swarmscope.dockerScript && resourceLangId == shellscript';
const composeFile = `resourceFilename =~ /${composeFileName.source}/i`;
const stackFileName = 'resourceFilename =~ /^(?!.*\\.swarmtest\\.).*(stack|compose|swarm).*\\.ya?ml$/i';

export const menus: Readonly<Record<string, readonly Entry[]>> = {
  'view/title': [
    { command: 'openSwarmTerminal', when: nodes, group: 'navigation@8' },
    { command: 'showTopology', when: 'view =~ /^swarmscope\\.(nodes|networks)$/', group: 'navigation@0' },
    { command: 'backToNow', when: `${mainTrees} && swarmscope.time == past`, group: 'navigation@0' },
    { command: 'showTimeline', when: `${nodes} && ${whenSimulated}`, group: '1_time@3' },
    { command: 'showConnections', when: services, group: 'navigation@0' },
    { command: 'createService', when: `${services} && ${swarmMode}`, group: 'navigation@1' },
    { command: 'askDns', when: 'view =~ /^swarmscope\\.(services|networks)$/', group: 'navigation@2' },
    { command: 'diagnose', when: `${services} && ${swarmMode}`, group: 'navigation@3' },
    { command: 'filterServices', when: `${services} && !swarmscope.servicesFiltered`, group: 'navigation@4' },
    { command: 'clearServiceFilter', when: `${services} && swarmscope.servicesFiltered`, group: 'navigation@4' },
    { command: 'goToService', when: services, group: '1_find@1' },
    { command: 'listServices', when: `${services} && !swarmscope.servicesFlat`, group: '1_find@2' },
    { command: 'groupServices', when: `${services} && swarmscope.servicesFlat`, group: '1_find@2' },
    { command: 'openSwarmTerminal', when: services, group: '2_look@2' },
    { command: 'createNetwork', when: 'view == swarmscope.networks', group: 'navigation@1' },
    { command: 'addNode', when: `${nodes} && ${whenSimulated}`, group: 'navigation@1' },
    { command: 'pauseTime', when: `${nodes} && swarmscope.time == running`, group: 'navigation@2' },
    { command: 'resumeTime', when: `${nodes} && swarmscope.time == paused`, group: 'navigation@2' },
    { command: 'stepTime', when: `${nodes} && swarmscope.time == paused`, group: 'navigation@3' },
    { command: 'timeActions', when: `${nodes} && ${whenSimulated}`, group: '1_time@2' },
    { command: 'undo', when: `${mainTrees} && ${whenSimulated}`, group: '1_time@1' },
    { command: 'startOver', when: `${nodes} && ${whenSimulated}`, group: '9_swarm@1' },
    { command: 'showEvents', when: trees, group: '8_refresh@0' },
    ...(['createSecret', 'createConfig', 'createVolume'] as const).map((command, index) => ({
      command,
      when: `view == swarmscope.data${command === 'createVolume' ? '' : ` && ${swarmMode}`}`,
      group: `1_create@${index}`,
    })),
    { command: 'refresh', when: trees, group: '8_refresh@1' },
    { command: 'learn', when: trees, group: 'z_help@0' },
    { command: 'openManual', when: trees, group: 'z_help@1' },
    { command: 'openSettings', when: trees, group: 'z_help@2' },
    { command: 'terminalActions', when: `${nodes} && ${whenSimulated} && ${whenDesktop}`, group: '5_terminal@1' },
    { command: 'connectReal', when: `${nodes} && ${whenDesktop}`, group: '7_real@1' },
    { command: 'openTwin', when: `${nodes} && swarmscope.real`, group: '7_real@2' },
    { command: 'disconnectReal', when: `${nodes} && swarmscope.real`, group: 'navigation@9' },
    { command: 'healAll', when: 'view == swarmscope.faults', group: 'navigation@1' },
    { command: 'addFault', when: 'view == swarmscope.faults', group: 'navigation@2' },
    { command: 'addFault', when: `${nodes} && ${whenSimulated}`, group: '6_break@1' },
    { command: 'runChaos', when: `${nodes} && ${swarmMode}`, group: '6_break@3' },
    { command: 'compareNodes', when: `${nodes} && ${whenSimulated} && ${swarmMode}`, group: '6_break@4' },
  ],
  'view/item/context': [
    ...objectMenu(trees, [...objects, ...data]).map(limitToOneRow),
    { command: 'diagnose', when: outageRow, group: 'inline@1' },
    { command: 'startNodes', when: `${outageRow} && viewItem =~ / unpowered /`, group: 'inline@2' },
    { command: 'deployStack', when: stackRow, group: 'inline@1' },
    { command: 'showReleases', when: `${stackRow} && swarmscope.real`, group: 'inline@2' },
    { command: 'removeStack', when: stackRow, group: 'inline@3' },
    { command: 'deployStack', when: stackRow, group: '1_stack@1' },
    { command: 'planStack', when: stackRow, group: '1_stack@2' },
    { command: 'showDifferences', when: stackRow, group: '1_stack@3' },
    { command: 'showReleases', when: `${stackRow} && swarmscope.real`, group: '1_stack@4' },
    { command: 'openStackFile', when: `${stackTrees} && viewItem =~ / stack file /`, group: '2_look@1' },
    { command: 'showStackYaml', when: stackRow, group: '2_look@2' },
    { command: 'showLogs', when: stackRow, group: '2_look@3' },
    { command: 'removeStack', when: stackRow, group: '9_remove@1' },
    { command: 'healFault', when: 'view == swarmscope.faults', group: 'inline@1' },
    { command: 'healFault', when: 'view == swarmscope.faults', group: '1_heal@1' },
  ],
  'editor/title': [{ command: 'previewConnections', when: stackEditor, group: 'navigation@1' }],
  'editor/title/run': [
    { command: 'runHere', when: `${stackEditor} && ${whenSimulated}`, group: '1_run@0' },
    { command: 'deployStack', when: `${stackEditor} && swarmscope.real`, group: '1_run@1' },
    { command: 'planStack', when: stackEditor, group: '1_run@2' },
    { command: 'runScript', when: dockerScript, group: '1_run@9' },
  ],
  'extension/context': [{ command: 'openManual', when: 'extension == swarmscope.swarmscope' }],
  'notebook/toolbar': [
    { command: 'startLesson', when: "notebookType == 'swarmscope.lesson'", group: 'navigation/execute@9' },
    { command: 'leaveLesson', when: "notebookType == 'swarmscope.lesson'", group: 'navigation/execute@10' },
  ],
  'explorer/context': [
    { command: 'runHere', when: `${stackFileName} && ${whenSimulated}`, group: '4_swarmscope@0' },
    { command: 'deployStack', when: `${stackFileName} && swarmscope.real`, group: '4_swarmscope@1' },
    { command: 'planStack', when: stackFileName, group: '4_swarmscope@2' },
    { command: 'previewConnections', when: stackFileName, group: '4_swarmscope@3' },
    { command: 'removeStack', when: stackFileName, group: '4_swarmscope@4' },
    { command: 'convertComposeFile', when: composeFile, group: '4_swarmscope@5' },
    { command: 'runScript', when: 'resourceLangId == shellscript', group: '4_search@9' },
  ],
  'editor/context': [
    { command: 'runHere', when: `${stackEditor} && ${whenSimulated}`, group: '1_swarmscope@2' },
    { command: 'deployStack', when: `${stackEditor} && swarmscope.real`, group: '1_swarmscope@3' },
    { command: 'planStack', when: stackEditor, group: '1_swarmscope@4' },
    { command: 'previewConnections', when: stackEditor, group: '1_swarmscope@4' },
    { command: 'showDifferences', when: stackEditor, group: '1_swarmscope@5' },
    { command: 'convertComposeFile', when: composeFile, group: '1_swarmscope@5' },
    { submenu: 'stackFile', when: stackEditor, group: '1_swarmscope@6' },
    { command: 'runSelection', when: dockerScript, group: '1_swarmscope@1' },
    { command: 'runScript', when: dockerScript, group: '1_swarmscope@2' },
    {
      command: 'insertAliases',
      when: `${dockerScript} && !editorReadonly`,
      group: '1_modification@90',
    },
  ],
  'swarmscope.stackFile': [
    { command: 'chooseVariables', group: '1_file@1' },
    { command: 'readImages', group: '1_file@2' },
    { command: 'choosePlanCluster', group: '1_file@2' },
    { command: 'nameStack', group: '1_file@3' },
    { command: 'ignoreStackFile', group: '1_file@4' },
  ],
  'swarmscope.update': objectMenu('', updates).map(limitToOneRow),
  'swarmscope.more': objectMenu('', more),
  'swarmscope.break': [
    { command: 'cutNode', when: 'viewItem =~ / node /', group: '1_node@1' },
    { command: 'slowNode', when: 'viewItem =~ / node /', group: '1_node@2' },
    { command: 'losePackets', when: 'viewItem =~ / node /', group: '1_node@3' },
    { command: 'closePort', when: 'viewItem =~ / node /', group: '2_network@1' },
    { command: 'dropLargePackets', when: 'viewItem =~ / node /', group: '2_network@2' },
    { command: 'breakChecksums', when: 'viewItem =~ / node /', group: '2_network@3' },
    { command: 'removeIpvs', when: 'viewItem =~ / node /', group: '2_network@4' },
    { command: 'leaveStaleRecord', when: 'viewItem =~ / task /', group: '2_network@5' },
    { command: 'crashContainer', when: 'viewItem =~ / (task|container) /', group: '1_node@4' },
    { command: 'makeUnhealthy', when: 'viewItem =~ / (task|container) /', group: '1_node@5' },
  ],
  'webview/context': objectMenu(
    topology,
    objects.filter(({ group, treesOnly }) => !treesOnly && !group?.startsWith('inline')),
  ),
};

function limitToOneRow(entry: Entry): Entry {
  const name = 'command' in entry ? entry.command : entry.submenu;
  if (entry.group?.startsWith('inline') || forSeveral.test(name)) return entry;

  return { ...entry, when: `${entry.when} && !listMultiSelection` };
}

function objectMenu(where: string, entries: readonly (Entry & ObjectEntry)[]): Entry[] {
  return entries.map(({ row, treesOnly, when, ...entry }) => ({
    ...entry,
    when: [where, `viewItem =~ /${row.source}/`, when].filter(Boolean).join(' && '),
  }));
}
