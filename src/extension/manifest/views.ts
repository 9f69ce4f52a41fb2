import type { Text, Texts } from './text';

const icon = 'media/icon.svg';
const simulated = 'swarmscope.real != true';
const filtered = 'swarmscope.servicesFiltered';

interface View {
  readonly title: Text;
  readonly when?: string;
  readonly type?: 'webview';
  readonly visibility?: 'collapsed' | 'hidden';
  /** The view's initial share of its container's height. */
  readonly initialSize?: number;
  /** The view's title when it is moved out of its container. */
  readonly alone?: string;
}

interface Container {
  readonly place: 'activitybar' | 'panel';
  readonly title: Text;
  readonly views: Readonly<Record<string, View>>;
}

/** The view containers and their views. The manifest adds the prefix `swarmscope.` to each view's name. */
export const containers: Readonly<Record<string, Container>> = {
  swarmscope: {
    place: 'activitybar',
    title: ['Swarmscope', 'Swarmscope'],
    views: {
      nodes: { title: ['Nodes', '节点'], initialSize: 2 },
      services: { title: ['Services', '服务'], initialSize: 7 },
      stacks: { title: ['Stacks', '堆栈'], when: 'swarmscope.stacks', visibility: 'hidden' },
      networks: { title: ['Networks', '网络'], initialSize: 2 },
      data: { title: ['Secrets, Configs and Volumes', '机密、配置和卷'], visibility: 'collapsed', initialSize: 2 },
      faults: { title: ['Faults', '故障'], when: `swarmscope.faults && ${simulated}`, initialSize: 1 },
    },
  },
  'swarmscope-panel': {
    place: 'panel',
    title: ['Swarm DNS', '集群 DNS'],
    views: { dns: { title: ['DNS', 'DNS'], type: 'webview', alone: 'Swarmscope DNS' } },
  },
  'swarmscope-history': {
    place: 'panel',
    title: ['Swarm Timeline', '集群时间线'],
    views: {
      timeline: { title: ['Timeline', '时间线'], when: simulated, type: 'webview', alone: 'Swarmscope Timeline' },
    },
  },
};

const inNoSwarm = ['active', 'off', 'worker', 'locked'].map((state) => `swarmscope.swarm != ${state}`).join(' && ');

const isEmptySimulation = `swarmscope.state == running && swarmscope.swarm == active && swarmscope.time != past && swarmscope.file != true && ${simulated}`;

/** A welcome text can't hold a variable, so each number of stacks has its own. One more stands for all larger ones. */
export const mostCountedStacks = 40;

function foundText(count: number): Text {
  if (count === 1) return ['No services yet. Found 1 stack.', '还没有服务。找到 1 个堆栈。'];
  if (count <= mostCountedStacks)
    return [`No services yet. Found ${count} stacks.`, `还没有服务。找到 ${count} 个堆栈。`];

  return [
    `No services yet. Found more than ${mostCountedStacks} stacks.`,
    `还没有服务。找到超过 ${mostCountedStacks} 个堆栈。`,
  ];
}

/** VS Code draws a link that is alone on its line as a button, so an icon precedes these. */
function listLinks(...links: readonly (readonly [icon: string, label: Text, command: string])[]): Text {
  const inLanguage = (language: 0 | 1) =>
    links.map(([name, label, command]) => `$(${name}) [${label[language]}](command:swarmscope.${command})`).join('\n');
  return [inLanguage(0), inLanguage(1)];
}

const tutorialLink = 'command:swarmscope.learn?%22tutorial%22';

const welcomes: readonly { readonly view: string; readonly when: string; readonly contents: Text }[] = [
  {
    view: 'services',
    when: `${isEmptySimulation} && !swarmscope.foundStacks`,
    contents: [
      `No services yet. Learn in ten minutes how services find each other:\n[Start the Tutorial](${tutorialLink})`,
      `还没有服务。用十分钟了解服务如何互相发现：\n[开始教程](${tutorialLink})`,
    ],
  },
  {
    view: 'services',
    when: filtered,
    contents: [
      'No service matches the filter.\n[Clear the Filter](command:swarmscope.clearServiceFilter)',
      '没有符合筛选条件的服务。\n[清除筛选](command:swarmscope.clearServiceFilter)',
    ],
  },
  {
    view: 'services',
    when: 'swarmscope.state == running && swarmscope.swarm == active && swarmscope.real',
    contents: [
      'This swarm has no services yet.\n[Create Service](command:swarmscope.createService)',
      '此集群还没有服务。\n[创建服务](command:swarmscope.createService)',
    ],
  },
  {
    view: 'nodes',
    when: `swarmscope.state == running && ${inNoSwarm} && ${simulated} && !swarmscope.oldEra`,
    contents: [
      'This node is not a manager of a swarm.\n[Create a Swarm](command:swarmscope.initSwarm)\n[Start Over](command:swarmscope.startOver)',
      '该节点不是集群的管理节点。\n[创建集群](command:swarmscope.initSwarm)\n[重新开始](command:swarmscope.startOver)',
    ],
  },
  {
    view: 'nodes',
    when: `swarmscope.state == running && ${inNoSwarm} && ${simulated} && swarmscope.oldEra`,
    contents: [
      'Docker has no swarms before version 1.12. Start containers with docker run.\n[Open Swarm Terminal](command:swarmscope.openSwarmTerminal)\n[Ask DNS](command:swarmscope.askDns)',
      'Docker 1.12 之前没有集群：请用 docker run 启动容器。\n[打开 Swarm 终端](command:swarmscope.openSwarmTerminal)\n[查询 DNS](command:swarmscope.askDns)',
    ],
  },
  {
    view: 'services',
    when: 'swarmscope.state == running && swarmscope.oldEra',
    contents: [
      'Services came with Docker 1.12, and this engine is older. The talk’s lessons lead there.\n[Learn…](command:swarmscope.learn)',
      '服务从 Docker 1.12 开始才有，而此引擎更早。演讲的课程会带你走到那里。\n[学习…](command:swarmscope.learn)',
    ],
  },
  {
    view: 'networks',
    when: 'swarmscope.state == running && swarmscope.time != past && swarmscope.file != true',
    contents: [
      'No networks yet. Services find each other on overlay networks.\n[Create Network](command:swarmscope.createNetwork)',
      '没有网络。服务在 overlay 网络中相互发现。\n[创建网络](command:swarmscope.createNetwork)',
    ],
  },
  {
    view: 'services',
    when: 'swarmscope.state == running && swarmscope.time == past',
    contents: [
      'The swarm had no services at this point in its history.\n[Back to Now](command:swarmscope.backToNow)',
      '此时刻没有服务。\n[回到现在](command:swarmscope.backToNow)',
    ],
  },
  {
    view: 'services',
    when: 'swarmscope.state == running && swarmscope.time != past && swarmscope.file',
    contents: ['The swarm in this file has no services.', '该文件中的集群没有服务。'],
  },
  {
    view: 'nodes',
    when: `swarmscope.state == failed && ${simulated}`,
    contents: [
      'The simulation is not running.\n[Open Again](command:swarmscope.openAgain)\n[Show Log](command:swarmscope.showLog)\n[Start Over](command:swarmscope.startOver)',
      '模拟未在运行。\n[重新打开](command:swarmscope.openAgain)\n[显示日志](command:swarmscope.showLog)\n[重新开始](command:swarmscope.startOver)',
    ],
  },
  {
    view: 'nodes',
    when: 'swarmscope.state == running && swarmscope.swarm == off',
    contents: [
      'All nodes are off.\n[Start Nodes](command:swarmscope.startNodes)',
      '所有节点都已关闭。\n[启动节点](command:swarmscope.startNodes)',
    ],
  },
  {
    view: 'nodes',
    when: `swarmscope.state == running && swarmscope.swarm == worker && ${simulated}`,
    contents: [
      'No manager answers, and workers can’t list the swarm.\n[Start Nodes](command:swarmscope.startNodes)\n[Start Over](command:swarmscope.startOver)',
      '没有管理节点应答，而工作节点无法列出集群。\n[启动节点](command:swarmscope.startNodes)\n[重新开始](command:swarmscope.startOver)',
    ],
  },
  {
    view: 'nodes',
    when: 'swarmscope.state == running && swarmscope.swarm == worker && swarmscope.real',
    contents: [
      'This engine is a worker. Only a manager can list its swarm.\n[Connect to a Real Swarm](command:swarmscope.connectReal)\n[Return to the Simulation](command:swarmscope.disconnectReal)',
      '此引擎是工作节点。只有管理节点才能列出集群。\n[连接到真实集群](command:swarmscope.connectReal)\n[返回模拟集群](command:swarmscope.disconnectReal)',
    ],
  },
  {
    view: 'nodes',
    when: 'swarmscope.state == running && swarmscope.swarm == locked',
    contents: [
      'The swarm is locked. Run docker swarm unlock on a manager.\n[Open Swarm Terminal](command:swarmscope.openSwarmTerminal)',
      '集群已锁定。请在管理节点上运行 docker swarm unlock。\n[打开 Swarm 终端](command:swarmscope.openSwarmTerminal)',
    ],
  },
  {
    view: 'nodes',
    when: `swarmscope.state == running && ${inNoSwarm} && swarmscope.real`,
    contents: [
      'This engine is not a manager of a swarm.\n[Create a Swarm](command:swarmscope.initSwarm)\n[Return to the Simulation](command:swarmscope.disconnectReal)',
      '此引擎不是集群的管理节点。\n[创建集群](command:swarmscope.initSwarm)\n[返回模拟集群](command:swarmscope.disconnectReal)',
    ],
  },
  ...Array.from({ length: mostCountedStacks + 1 }, (_, index) => ({
    view: 'services',
    when: `swarmscope.foundStacks == ${index + 1} && ${isEmptySimulation}`,
    contents: foundText(index + 1),
  })),
  {
    view: 'services',
    when: `swarmscope.foundStacks && ${isEmptySimulation}`,
    contents: [
      'See what works and what is broken, without deploying anything:\n[Show Map](command:swarmscope.showConnections)',
      '无需部署，即可查看哪些连接正常、哪些已中断：\n[显示连接图](command:swarmscope.showConnections)',
    ],
  },
  {
    view: 'services',
    when: isEmptySimulation,
    contents: listLinks(['mortar-board', ['Learn…', '学习…'], 'learn']),
  },
  {
    view: 'services',
    when: `${isEmptySimulation} && swarmscope.hasOnlyComposeFile`,
    contents: listLinks(['arrow-swap', ['Convert Your Compose File', '转换你的 Compose 文件'], 'convertComposeFile']),
  },
  {
    view: 'services',
    when: `${isEmptySimulation} && !swarmscope.web`,
    contents: listLinks(['plug', ['Connect to a Real Swarm', '连接到真实集群'], 'connectReal']),
  },
  {
    view: 'services',
    when: `${isEmptySimulation} && swarmscope.foundStacks`,
    contents: listLinks(['run-all', ['Run All Stacks', '运行所有堆栈'], 'runAllStacks']),
  },
  {
    view: 'services',
    when: `${isEmptySimulation} && !swarmscope.foundStacks`,
    contents: listLinks(['new-file', ['New Stack File', '新建堆栈文件'], 'newStack']),
  },
  {
    view: 'services',
    when: isEmptySimulation,
    contents: listLinks(['add', ['Create Service', '创建服务'], 'createService']),
  },
];

export function viewContributions(texts: Texts) {
  const all = Object.entries(containers);
  const at = (place: Container['place']) =>
    all
      .filter(([, container]) => container.place === place)
      .map(([id, { title }]) => ({ id, title: texts.add(`container.${id}`, title), icon }));
  return {
    viewsContainers: { activitybar: at('activitybar'), panel: at('panel') },
    views: Object.fromEntries(
      all.map(([id, { views }]) => [
        id,
        Object.entries(views).map(([name, { title, type, when, visibility, initialSize, alone = 'Swarmscope' }]) => ({
          ...(type && { type }),
          id: `swarmscope.${name}`,
          name: texts.add(`view.${name}`, title),
          icon,
          contextualTitle: alone,
          ...(visibility && { visibility }),
          ...(initialSize && { initialSize }),
          ...(when && { when }),
        })),
      ]),
    ),
    viewsWelcome: welcomes.map(({ view, when, contents }, index) => ({
      view: `swarmscope.${view}`,
      when: view === 'services' && !when.includes(filtered) ? `${when} && !${filtered}` : when,
      contents: texts.add(`welcome.${index + 1}`, contents),
    })),
  };
}
