import type { CommandName } from './commands';
import { whenDesktop } from './conditions';
import type { Text, Texts } from './text';

/** The ID by which the editor opens the walkthrough. */
export const walkthroughID = 'swarmscope.swarmscope#start';

interface Button {
  readonly label: Text;
  readonly command: CommandName | `workbench.${string}`;
  /** True if the command opens a tab, which then mustn't cover the walkthrough. */
  readonly opensTab?: boolean;
  readonly argument?: object;
}

interface Step {
  readonly title: Text;
  readonly description: Text;
  readonly buttons: readonly Button[];
  readonly alt: Text;
  /** The completion events. Any one of them marks the walkthrough step as done. */
  readonly done: readonly `${'onCommand' | 'onContext'}:${string}`[];
  readonly when?: string;
}

const onCommand = (...names: CommandName[]) => names.map((name) => `onCommand:swarmscope.${name}` as const);

const showMap: Button = { label: ['Show Map', '显示连接图'], command: 'showConnections', opensTab: true };

/**
 * The steps of the walkthrough that VS Code shows after installation. The first eight are those of
 * docs/tutorials/discovery.md. `media/walkthrough` has a picture for each.
 */
const steps: Readonly<Record<string, Step>> = {
  network: {
    title: ['Create a network', '创建网络'],
    description: [
      'Swarmscope simulates a swarm of three nodes, so you don’t need Docker. Create the network ``shop``. It spans all nodes, and the services on it find each other by name.',
      'Swarmscope 模拟一个由三个节点组成的集群，无需安装 Docker。创建网络 ``shop``。它跨越所有节点，其中的服务通过名称互相发现。',
    ],
    buttons: [{ label: ['Create Network', '创建网络'], command: 'createNetwork' }],
    alt: ['One network spans three nodes', '一个网络跨越三个节点'],
    done: onCommand('createNetwork'),
  },
  services: {
    title: ['Create two services', '创建两个服务'],
    description: [
      'Create ``api traefik/whoami:v1.10 -p 8080:80``, and then ``web nginx -e API_URL=http://api``. On the map, a green arrow says that web reaches api.',
      '先创建 ``api traefik/whoami:v1.10 -p 8080:80``，再创建 ``web nginx -e API_URL=http://api``。连接图中的绿色箭头表示 web 能访问 api。',
    ],
    buttons: [{ label: ['Create Service', '创建服务'], command: 'createService' }, showMap],
    alt: ['A green arrow leads from web to api', '绿色箭头从 web 指向 api'],
    done: onCommand('showConnections'),
  },
  dns: {
    title: ['Look up the virtual IP', '查询虚拟 IP'],
    description: [
      'Ask for ``api``. The answer is the service’s virtual IP, which passes each connection on to a container.',
      '查询 ``api``。应答是该服务的虚拟 IP，它会把每个连接转给一个容器。',
    ],
    buttons: [{ label: ['Ask DNS', '查询 DNS'], command: 'askDns' }],
    alt: ['The name of a service, and the addresses behind it', '服务的名称及其对应的地址'],
    done: onCommand('askDns'),
  },
  scale: {
    title: ['Scale the service', '伸缩服务'],
    description: [
      'Scale ``api`` to 3 tasks, each with one container. Its virtual IP stays the same, and ``tasks.api`` lists the tasks’ own addresses.',
      '将 ``api`` 伸缩到 3 个任务，每个任务有一个容器。它的虚拟 IP 保持不变，而 ``tasks.api`` 会列出各任务自己的地址。',
    ],
    buttons: [{ label: ['Scale Service', '伸缩服务'], command: 'scaleService' }],
    alt: ['A service grows from one task to three', '服务从一个任务增加到三个'],
    done: onCommand('scaleService'),
  },
  balance: {
    title: ['Watch the round robin', '观察轮询'],
    description: [
      'Run ``curl -s swarm-1:8080 | grep Hostname`` a few times. The three tasks take turns.',
      '多次运行 ``curl -s swarm-1:8080 | grep Hostname``。三个任务会轮流应答。',
    ],
    buttons: [{ label: ['Open Swarm Terminal', '打开 Swarm 终端'], command: 'openSwarmTerminal' }],
    alt: ['A virtual IP passes six requests to three tasks in turn', '虚拟 IP 将六个请求轮流转给三个任务'],
    done: onCommand('openSwarmTerminal', 'sendHttp'),
  },
  update: {
    title: ['Roll out an update', '执行滚动更新'],
    description: [
      'Update ``api`` to ``traefik/whoami:v1.11``. A picture shows how new tasks replace the old ones, one at a time. Its button rolls the update back.',
      '将 ``api`` 更新为 ``traefik/whoami:v1.11``。图中会显示新任务如何逐个替换旧任务。图下方的按钮可以回滚此更新。',
    ],
    buttons: [{ label: ['Update Image', '更新镜像'], command: 'updateImage' }],
    alt: ['Tasks change to a new version one after the other', '任务依次更换为新版本'],
    done: onCommand('showRollout', 'updateImage'),
  },
  gossip: {
    title: ['Cut a node off', '切断一个节点'],
    description: [
      'Nodes tell each other about their tasks by gossip. Block the gossip of ``swarm-3``, and watch the nodes: each side soon has no record of the other’s tasks. After healing, they agree again within a minute or two.',
      '节点通过 gossip 互相告知各自的任务。阻断 ``swarm-3`` 的 gossip，然后观察各节点：双方很快就没有对方任务的记录了。恢复后，它们会在一两分钟内重新一致。',
    ],
    buttons: [
      { label: ['Cut Node Off', '切断节点'], command: 'cutNode' },
      { label: ['Show the Nodes', '显示节点'], command: 'showTopology', opensTab: true, argument: { view: 'nodes' } },
      { label: ['Heal Everything', '全部恢复'], command: 'healAll' },
    ],
    alt: ['A node that is cut off knows other tasks', '被切断的节点知道的任务不同'],
    done: onCommand('healAll'),
  },
  connection: {
    title: ['Break a connection, and fix it', '中断并修复连接'],
    description: [
      'Update ``web``, and untick ``shop`` under Networks. The arrow on the map turns red, because the two services share no network. The button below it fixes that.',
      '更新 ``web``，在“网络”中取消勾选 ``shop``。连接图中的箭头会变红，因为两个服务没有共同的网络。下方的按钮可以修复它。',
    ],
    buttons: [{ label: ['Update Service', '更新服务'], command: 'updateService' }, showMap],
    alt: ['A red arrow between two services that share no network', '没有共同网络的两个服务之间的红色箭头'],
    done: onCommand('updateService'),
  },
  lesson: {
    title: ['Learn more', '继续学习'],
    description: [
      'Short lessons explain health checks, quorum and secrets. Others break the swarm, or go back to Docker 1.9. Examples deploy a larger application.',
      '简短的课程讲解健康检查、法定人数和机密。另一些课程会制造故障，或回到 Docker 1.9。示例会部署更大的应用。',
    ],
    buttons: [{ label: ['Learn', '学习'], command: 'learn' }],
    alt: ['A lesson whose first two steps are ticked', '前两个步骤已打勾的课程'],
    done: onCommand('learn', 'startLesson'),
  },
  stack: {
    title: ['Check your own stack file', '检查您自己的堆栈文件'],
    description: [
      'Open a Compose file. Swarmscope underlines everything that a swarm ignores or refuses. Press *Run* above `services:` to start the stack on the simulated swarm.',
      '打开一个 Compose 文件。Swarmscope 会标出集群忽略或拒绝的所有内容。按 `services:` 上方的*运行*，在模拟集群上启动该堆栈。',
    ],
    buttons: [{ label: ['Open a Stack File', '打开堆栈文件'], command: 'workbench.action.files.openFile' }],
    alt: ['A stack file with a warning', '带有警告的堆栈文件'],
    done: ['onContext:swarmscope.stackFile == own', ...onCommand('planStack', 'runHere')],
  },
  real: {
    title: ['Connect your real swarm', '连接您的真实集群'],
    description: [
      'The same views work on a real swarm. Choose a Docker context, or enter an address. Swarmscope changes it only when you tell it to.',
      '相同的视图也适用于真实集群。选择一个 Docker 上下文或输入地址。只有在您要求时，Swarmscope 才会更改它。',
    ],
    buttons: [{ label: ['Connect to a Real Swarm', '连接到真实集群'], command: 'connectReal' }],
    alt: ['The editor is connected to three servers', '编辑器连接到三台服务器'],
    done: onCommand('connectReal'),
    when: whenDesktop,
  },
};

function buttonLink({ label, command, opensTab, argument }: Button, language: 0 | 1): string {
  const id = command.startsWith('workbench.') ? command : `swarmscope.${command}`;
  const query = argument ? `?${encodeURIComponent(JSON.stringify(argument))}` : '';
  return `[${label[language]}](command:${opensTab ? 'toSide:' : ''}${id}${query})`;
}

export function walkthroughs(texts: Texts) {
  return [
    {
      id: 'start',
      title: texts.add('walkthrough', ['Get Started with Swarmscope', 'Swarmscope 入门']),
      description: texts.add('walkthrough.description', [
        'Learn in ten minutes how the services of a swarm find each other.',
        '用十分钟了解集群中的服务如何互相发现。',
      ]),
      steps: Object.entries(steps).map(([id, { title, description, buttons, alt, done, when }]) => {
        const withButtons = (language: 0 | 1) =>
          [description[language], ...buttons.map((button) => buttonLink(button, language))].join('\n');
        return {
          id,
          title: texts.add(`walkthrough.${id}`, title),
          description: texts.add(`walkthrough.${id}.description`, [withButtons(0), withButtons(1)]),
          media: { svg: `media/walkthrough/${id}.svg`, altText: texts.add(`walkthrough.${id}.picture`, alt) },
          completionEvents: done,
          ...(when !== undefined && { when }),
        };
      }),
    },
  ];
}
