import {
  whenDesktop,
  whenInUse,
  whenOwnDocker,
  whenServicesRun,
  whenSimulated,
  whenStackFile,
  whenStacksRun,
} from './conditions';
import { faultCommands } from './fault-commands';
import type { Text } from './text';

export interface Command {
  readonly title: Text;
  /** The name of the command's codicon. */
  readonly icon?: string;
  /** The `when` condition under which the command is enabled. */
  readonly enablement?: string;
  /**
   * The `when` condition under which the command has something to work on, so that the palette lists it. `false` is for
   * a command that needs the argument of a row or a button, or whose work another command of the palette does.
   */
  readonly palette?: string | false;
  /**
   * The state that the command changes. With `swarm`, the command is disabled while the swarm is read only, as in a
   * second window or a file. With `time`, it is disabled while the editor shows the present of another window's swarm.
   */
  readonly changes?: 'swarm' | 'time';
  /** The shortcut's key after Ctrl+K (Cmd+K on a Mac). It works only in our own views and tabs. */
  readonly key?: string;
}

/** The extension's commands, by their IDs without the prefix `swarmscope.`. */
export const commands = {
  learn: {
    title: [
      'Learn… (Tutorial, Lessons, Solve a Mystery, Examples, Talk, Docker 1.9, 1.10)',
      '学习…（教程、课程、破解谜题、示例、演讲、Docker 1.9、1.10）',
    ],
    icon: 'mortar-board',
  },
  startExample: {
    title: ['Start with an Example…', '从示例开始…'],
    palette: false,
    icon: 'rocket',
    enablement: 'swarmscope.real != true && swarmscope.file != true',
    changes: 'swarm',
  },
  openManual: { title: ['Open the Manual', '打开手册'], icon: 'book' },
  startLesson: {
    title: ['Start a Lesson…', '开始课程…'],
    palette: false,
    icon: 'mortar-board',
    enablement: 'swarmscope.real != true && swarmscope.file != true',
    changes: 'swarm',
  },
  leaveLesson: {
    title: ['Leave the Lesson', '离开课程'],
    icon: 'sign-out',
    palette: 'swarmscope.lesson',
  },
  doLessonStep: { title: ['Do It for Me', '替我完成'], palette: false },
  showLessonHint: { title: ['Show a Hint', '显示提示'], palette: false },
  createNetwork: { title: ['Create Network…', '创建网络…'], icon: 'add', changes: 'swarm' },
  removeNetwork: {
    title: ['Remove Network…', '删除网络…'],
    icon: 'trash',
    changes: 'swarm',
    palette: 'swarmscope.hasOwnNetworks',
  },
  createService: { title: ['Create Service…', '创建服务…'], icon: 'add', key: 'a', changes: 'swarm' },
  scaleService: {
    title: ['Scale Service…', '伸缩服务…'],
    icon: 'multiple-windows',
    key: 'r',
    changes: 'swarm',
    palette: whenServicesRun,
  },
  updateImage: {
    title: ['Update Image (Rolling Update)…', '更新镜像（滚动更新）…'],
    icon: 'cloud-download',
    changes: 'swarm',
    palette: whenServicesRun,
  },
  updateService: {
    title: ['Update Service… (Ports, Variables, Round Robin)', '更新服务…（端口、变量、轮询）'],
    icon: 'settings-gear',
    changes: 'swarm',
    palette: whenServicesRun,
  },
  addMissingVariable: {
    title: ['Add the Missing Variable…', '添加缺少的变量…'],
    icon: 'key',
    changes: 'swarm',
    palette: whenServicesRun,
  },
  showRollout: {
    title: ['Watch or Plan Rolling Update', '观看或规划滚动更新'],
    icon: 'play-circle',
    palette: whenServicesRun,
  },
  restartService: {
    title: ['Restart All Tasks', '重启所有任务'],
    icon: 'debug-restart',
    changes: 'swarm',
    palette: whenServicesRun,
  },
  rebalanceTasks: {
    title: ['Rebalance Tasks (Spread over the Nodes)', '重新均衡任务（分散到各节点）'],
    icon: 'law',
    changes: 'swarm',
    palette: whenServicesRun,
  },
  rollbackService: {
    title: ['Roll Back Service', '回滚服务'],
    icon: 'discard',
    changes: 'swarm',
    palette: whenServicesRun,
  },
  removeService: { title: ['Remove Service…', '删除服务…'], icon: 'trash', changes: 'swarm', palette: whenServicesRun },
  showService: { title: ['Open the Page of a Service', '打开服务页面'], icon: 'layers', palette: whenServicesRun },
  openServiceFile: { title: ['Go to File', '转到文件'], icon: 'go-to-file', palette: whenServicesRun },
  openInBrowser: { title: ['Open in Browser', '在浏览器中打开'], icon: 'link-external', palette: false },
  goToService: { title: ['Go to Service…', '转到服务…'], icon: 'search', palette: whenServicesRun },
  filterServices: { title: ['Filter Services…', '筛选服务…'], icon: 'filter', palette: whenServicesRun },
  clearServiceFilter: {
    title: ['Clear the Filter', '清除筛选'],
    icon: 'filter-filled',
    palette: 'swarmscope.servicesFiltered',
  },
  listServices: {
    title: ['Show as a List', '显示为列表'],
    icon: 'list-flat',
    palette: `${whenStacksRun} && !swarmscope.servicesFlat`,
  },
  groupServices: {
    title: ['Group by Stack', '按堆栈分组'],
    icon: 'list-tree',
    palette: `${whenStacksRun} && swarmscope.servicesFlat`,
  },
  createSecret: { title: ['Create Secret…', '创建机密…'], icon: 'add', changes: 'swarm' },
  addSecretToService: {
    title: ['Add to a Service… (Secret, Config)', '添加到服务…（机密、配置）'],
    icon: 'add',
    changes: 'swarm',
    palette: `${whenServicesRun} && (swarmscope.hasSecrets || swarmscope.hasConfigs)`,
  },
  rotateSecret: {
    title: ['Rotate Secret…', '轮换机密…'],
    icon: 'sync',
    changes: 'swarm',
    palette: 'swarmscope.hasSecrets',
  },
  removeSecret: {
    title: ['Remove Secret…', '删除机密…'],
    icon: 'trash',
    changes: 'swarm',
    palette: 'swarmscope.hasSecrets',
  },
  createConfig: { title: ['Create Config…', '创建配置…'], icon: 'add', changes: 'swarm' },
  showConfig: {
    title: ['Show Content of Config', '显示配置的内容'],
    icon: 'go-to-file',
    palette: 'swarmscope.hasConfigs',
  },
  rotateConfig: {
    title: ['Rotate Config…', '轮换配置…'],
    icon: 'sync',
    changes: 'swarm',
    palette: 'swarmscope.hasConfigs',
  },
  removeConfig: {
    title: ['Remove Config…', '删除配置…'],
    icon: 'trash',
    changes: 'swarm',
    palette: 'swarmscope.hasConfigs',
  },
  createVolume: { title: ['Create Volume…', '创建卷…'], icon: 'add', changes: 'swarm', palette: whenInUse },
  removeVolume: {
    title: ['Remove Volume…', '删除卷…'],
    icon: 'trash',
    changes: 'swarm',
    palette: 'swarmscope.hasVolumes',
  },
  showEvents: { title: ['Show Events', '显示事件'], icon: 'pulse' },
  newStack: { title: ['New Stack File (Create Stack from Snippets)', '新建堆栈文件（代码片段）'], icon: 'new-file' },
  showStackYaml: { title: ['Show YAML', '显示 YAML'], icon: 'file-code', palette: whenStacksRun },
  runHere: {
    title: ['Run It Here (add what is missing)', '在此运行（补齐缺少的内容）'],
    icon: 'play',
    enablement: 'swarmscope.real != true',
    changes: 'swarm',
    palette: whenStackFile,
  },
  runAllStacks: {
    title: ['Run All Stacks', '运行所有堆栈'],
    icon: 'run-all',
    enablement: 'swarmscope.real != true',
    changes: 'swarm',
  },
  deployStack: { title: ['Deploy Stack', '部署堆栈'], icon: 'rocket', changes: 'swarm' },
  planStack: { title: ['Plan Stack', '预演堆栈'], icon: 'checklist' },
  showConnections: { title: ['Show Map', '显示连接图'], icon: 'map', key: 'g' },
  previewConnections: { title: ['Preview Map', '预览连接图'], icon: 'open-preview', palette: whenStackFile },
  repairConnection: {
    title: ['Fix Connection…', '修复连接…'],
    icon: 'wrench',
    palette: 'swarmscope.hasBrokenConnections',
  },
  convertComposeFile: {
    title: ['Convert a Compose File to a Stack', '将 Compose 文件转换为堆栈'],
    icon: 'arrow-swap',
  },
  readImages: {
    title: ['Read Images from Their Registries', '从镜像仓库读取镜像信息'],
    icon: 'cloud-download',
    palette: whenStackFile,
  },
  choosePlanCluster: {
    title: ['Set the Swarm for Plans…', '预演所用的集群…'],
    icon: 'server-environment',
    palette: whenStackFile,
  },
  chooseVariables: {
    title: ['Choose Variables…', '选择变量…'],
    icon: 'symbol-variable',
    palette: whenStackFile,
  },
  choosePlanVariables: { title: ['Choose Variables for the Plan…', '选择预演所用的变量…'], palette: false },
  showDifferences: {
    title: ['What Differs from the File (Compare)', '与文件的差异（比较）'],
    icon: 'diff',
    palette: whenStacksRun,
  },
  showReleases: {
    title: ['Show Releases', '显示发布记录'],
    icon: 'history',
    palette: `${whenStacksRun} && swarmscope.real`,
  },
  removeStack: { title: ['Remove Stack', '移除堆栈'], icon: 'trash', changes: 'swarm', palette: whenStacksRun },
  openStackFile: { title: ['Open Stack File', '打开堆栈文件'], icon: 'go-to-file', palette: whenStacksRun },
  nameStack: {
    title: ['Set Stack Name of File…', '为文件的堆栈命名…'],
    icon: 'tag',
    palette: whenStackFile,
  },
  ignoreStackFile: { title: ['This Isn’t a Stack File', '这不是堆栈文件'], palette: whenStackFile },
  treatAsStackFile: {
    title: ['Treat as a Stack File', '视为堆栈文件'],
    palette: '!swarmscope.stackFile && editorLangId =~ /^(yaml|dockercompose)$/',
  },
  drainNode: { title: ['Drain Node', '排空节点'], icon: 'sign-out', changes: 'swarm' },
  pauseNode: { title: ['Pause Node', '暂停节点'], icon: 'debug-pause', changes: 'swarm', palette: whenInUse },
  activateNode: {
    title: ['Activate Node', '启用节点'],
    icon: 'play',
    changes: 'swarm',
    palette: 'swarmscope.hasInactiveNodes',
  },
  promoteNode: {
    title: ['Promote Node to Manager', '提升为管理节点'],
    icon: 'arrow-up',
    changes: 'swarm',
  },
  demoteNode: {
    title: ['Demote Node to Worker', '降级为工作节点'],
    icon: 'arrow-down',
    changes: 'swarm',
    palette: 'swarmscope.hasSeveralManagers',
  },
  editNodeLabels: { title: ['Edit Node Labels…', '编辑节点标签…'], icon: 'tag', changes: 'swarm' },
  addNode: { title: ['Add Node…', '添加节点…'], icon: 'add', enablement: whenSimulated, changes: 'swarm' },
  removeNode: { title: ['Remove Node…', '移除节点…'], icon: 'trash', changes: 'swarm' },
  powerOffNode: {
    title: ['Power Node Off', '关闭节点电源'],
    icon: 'plug',
    enablement: whenSimulated,
    changes: 'swarm',
  },
  powerOnNode: {
    title: ['Power Node On', '打开节点电源'],
    icon: 'plug',
    enablement: whenSimulated,
    changes: 'swarm',
    palette: 'swarmscope.hasNodesOff',
  },
  showTopology: { title: ['Show Map', '显示连接图'], icon: 'map', palette: false },
  inspect: { title: ['Inspect', '检视'], icon: 'json', palette: whenInUse },
  showLogs: { title: ['Show Logs', '显示日志'], icon: 'output', palette: whenServicesRun },
  explainTask: {
    title: ['Why Here, Why Pending?', '为何在此，为何等待？'],
    icon: 'question',
    palette: whenServicesRun,
  },
  diagnose: { title: ['Diagnose This Swarm', '诊断此集群'], icon: 'pulse' },
  copyName: { title: ['Copy Name', '复制名称'], icon: 'copy', palette: whenInUse },
  copyId: { title: ['Copy ID', '复制 ID'], icon: 'copy', palette: whenInUse },
  initSwarm: {
    title: ['Create a Swarm', '创建集群'],
    icon: 'rocket',
    palette: 'swarmscope.swarm && swarmscope.swarm != active && swarmscope.swarm != off && !swarmscope.oldEra',
    changes: 'swarm',
  },
  startOver: { title: ['Start Over…', '重新开始…'], icon: 'debug-restart', enablement: whenSimulated },
  takeOver: { title: ['Take Over the Swarm', '接管集群'], icon: 'lock', enablement: 'swarmscope.guest' },
  openAgain: {
    title: ['Open the Simulation Again', '重新打开模拟'],
    enablement: 'swarmscope.state == failed && swarmscope.real != true',
  },
  undo: {
    title: ['Undo (Last Change of the Simulated Swarm)', '撤销（模拟集群的上一次更改）'],
    icon: 'discard',
    enablement: whenSimulated,
    changes: 'swarm',
  },
  redo: {
    title: ['Redo (in the Simulated Swarm)', '重做（模拟集群）'],
    icon: 'redo',
    enablement: whenSimulated,
    changes: 'swarm',
  },
  pauseTime: {
    title: ['Pause Time', '暂停时间'],
    icon: 'debug-pause',
    enablement: whenSimulated,
    changes: 'time',
    palette: `${whenInUse} && swarmscope.time == running`,
  },
  resumeTime: {
    title: ['Resume Time', '恢复时间'],
    icon: 'debug-continue',
    enablement: whenSimulated,
    changes: 'time',
    palette: 'swarmscope.time == paused',
  },
  stepTime: {
    title: ['Step Time to the Next Event', '将时间推进到下一事件'],
    icon: 'debug-step-over',
    enablement: whenSimulated,
    changes: 'time',
    palette: 'swarmscope.time == paused',
  },
  setSpeed: {
    title: ['Set Speed of Time…', '设置时间速度…'],
    icon: 'dashboard',
    enablement: whenSimulated,
    changes: 'time',
    palette: whenInUse,
  },
  timeActions: {
    title: ['Swarm Time… (Pause, Resume, Step, Speed, Timeline)', '集群时间…（暂停、恢复、步进、速度、时间线）'],
    icon: 'clock',
    enablement: whenSimulated,
  },
  removeHistories: {
    title: ['Remove Old Histories…', '删除旧历史…'],
    icon: 'trash',
    enablement: 'swarmscope.real != true && swarmscope.file != true',
    changes: 'swarm',
    palette: whenInUse,
  },
  exportCluster: { title: ['Share This Swarm…', '分享此集群…'], icon: 'export', enablement: whenSimulated },
  openSettings: { title: ['Settings', '设置'], icon: 'settings-gear', palette: whenInUse },
  showTimeline: {
    title: ['Show Timeline', '显示时间线'],
    icon: 'history',
    enablement: whenSimulated,
    palette: whenInUse,
  },
  backToNow: {
    title: ['Back to Now', '回到现在'],
    icon: 'debug-continue',
    enablement: 'swarmscope.time == past',
  },
  continueFromHere: {
    title: ['Continue from Here', '从此处继续'],
    icon: 'repo-forked',
    enablement: 'swarmscope.time == past',
    changes: 'swarm',
  },
  showHistory: {
    title: ['Show in Timeline', '在时间线中显示'],
    icon: 'history',
    enablement: whenSimulated,
    palette: false,
  },
  refresh: { title: ['Refresh', '刷新'], icon: 'refresh', palette: 'swarmscope.real' },
  showLog: { title: ['Show Extension Log', '显示扩展日志'], icon: 'output' },
  askDns: { title: ['Ask DNS…', '查询 DNS…'], icon: 'globe', key: 'q' },
  editAliases: { title: ['Edit Aliases…', '编辑别名…'] },
  insertAliases: {
    title: ['Insert Aliases for Docker Commands…', '插入 Docker 命令别名…'],
    palette: 'editorLangId =~ /^(shellscript|powershell|fish)$/',
  },
  copyAliases: { title: ['Copy Aliases for Docker Commands…', '复制 Docker 命令别名…'] },
  openSwarmTerminal: { title: ['Open Swarm Terminal', '打开 Swarm 终端'], icon: 'terminal', key: 'x' },
  restoreFiles: { title: ['Restore Files…', '恢复文件…'], icon: 'discard' },
  runBlock: { title: ['Run Block in Swarm Terminal', '在 Swarm 终端中运行此段'], icon: 'play', palette: false },
  runSelection: {
    title: ['Run Selection in Swarm Terminal', '在 Swarm 终端中运行所选内容'],
    icon: 'play',
    enablement: 'editorLangId == shellscript',
  },
  runScript: {
    title: ['Run Script in Swarm Terminal', '在 Swarm 终端中运行脚本'],
    icon: 'run-all',
    enablement: 'resourceLangId == shellscript',
  },
  useInTerminals: { title: ['Use in Terminals', '在终端中使用'], icon: 'terminal', palette: whenOwnDocker },
  stopUsingInTerminals: {
    title: ['Stop Using in Terminals', '停止在终端中使用'],
    enablement: 'swarmscope.terminals',
  },
  chooseTerminalNode: {
    title: ['Choose Node for Terminals…', '选择终端使用的节点…'],
    icon: 'terminal',
    palette: whenOwnDocker,
  },
  useNodeInTerminals: {
    title: ['Use Node in Terminals…', '在终端中使用节点…'],
    icon: 'terminal',
    enablement: whenSimulated,
    palette: false,
  },
  openTerminalHere: {
    title: ['Open Terminal for Node…', '为节点打开终端…'],
    icon: 'terminal',
    enablement: whenSimulated,
    palette: whenOwnDocker,
  },
  createDockerContext: { title: ['Create Docker Context', '创建 Docker 上下文'], palette: whenOwnDocker },
  removeDockerContext: { title: ['Remove Docker Context', '删除 Docker 上下文'], palette: whenOwnDocker },
  copyDockerHost: { title: ['Copy DOCKER_HOST', '复制 DOCKER_HOST'], icon: 'copy', palette: whenOwnDocker },
  terminalActions: {
    title: ['Use Your Own Docker Command…', '使用您自己的 Docker 命令…'],
    icon: 'terminal',
    palette: whenDesktop,
  },
  openShell: {
    title: ['Open Shell in Container', '在容器中打开 Shell'],
    icon: 'terminal',
    changes: 'swarm',
    palette: whenServicesRun,
  },
  connectReal: { title: ['Connect to a Real Swarm…', '连接到真实集群…'], icon: 'plug', palette: whenDesktop },
  openTwin: {
    title: ['Open a Copy of This Swarm', '在模拟环境中打开此集群'],
    icon: 'copy',
    enablement: 'swarmscope.real',
    palette: 'swarmscope.real',
  },
  disconnectReal: {
    title: ['Disconnect and Return to the Simulation', '断开并返回模拟集群'],
    icon: 'debug-disconnect',
    enablement: 'swarmscope.real',
  },
  reconnect: {
    title: ['Reconnect to the Real Swarm', '重新连接到真实集群'],
    icon: 'refresh',
    enablement: 'swarmscope.real',
  },
  allowChanges: {
    title: ['Allow Changes to the Real Swarm…', '允许更改真实集群…'],
    icon: 'unlock',
    enablement: 'swarmscope.real && swarmscope.readOnly',
  },
  makeReadOnly: {
    title: ['Make the Connection Read-Only', '将连接设为只读'],
    icon: 'lock',
    enablement: 'swarmscope.real && !swarmscope.readOnly',
  },
  forgetLoginChoices: {
    title: ['Ask Again Before Sending Registry Logins', '发送镜像仓库登录信息前重新询问'],
    palette: 'swarmscope.real',
  },
  realActions: { title: ['Real Swarm…', '真实集群…'], icon: 'plug', enablement: 'swarmscope.real', palette: false },
  startNodes: {
    title: ['Start Nodes', '启动节点'],
    icon: 'play',
    enablement: whenSimulated,
    changes: 'swarm',
    palette: 'swarmscope.hasNodesOff',
  },
  runChaos: { title: ['Run Chaos on a Copy…', '在模拟环境中制造混沌…'], icon: 'flame', palette: whenServicesRun },
  ...faultCommands,
  showNetworkDb: {
    title: ['Show NetworkDB (Gossip)', '显示 NetworkDB（gossip）'],
    icon: 'database',
    enablement: whenSimulated,
    palette: whenInUse,
  },
  compareNodes: { title: ['Compare Nodes (Gossip)', '比较各节点（gossip）'], icon: 'table', enablement: whenSimulated },
  sendHttp: {
    title: ['Send HTTP Request…', '发送 HTTP 请求…'],
    icon: 'arrow-swap',
    enablement: whenSimulated,
    palette: whenServicesRun,
  },
} satisfies Record<string, Command>;

export type CommandName = keyof typeof commands;

export const changesSwarm = (name: string): boolean =>
  (commands as Readonly<Record<string, Command>>)[name]?.changes === 'swarm';
