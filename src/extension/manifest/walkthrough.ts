import type { CommandName } from './commands';
import { whenDesktop } from './commands';
import type { Text, Texts } from './text';

interface Step {
  readonly title: Text;
  readonly description: Text;
  /** The button below the description: a command and its optional argument. */
  readonly button: {
    readonly label: Text;
    readonly command: CommandName | `workbench.${string}`;
    readonly with?: string;
  };
  readonly alt: Text;
  /** The completion events. Any one of them marks the walkthrough step as done. */
  readonly done: readonly `${'onCommand' | 'onContext'}:${string}`[];
  readonly when?: string;
}

const onCommand = (...names: CommandName[]) => names.map((name) => `onCommand:swarmscope.${name}` as const);

/** The steps of the walkthrough that VS Code shows after installation. `media/walkthrough` has a picture for each. */
const steps: Readonly<Record<string, Step>> = {
  start: {
    title: ['Start an example', '启动示例'],
    description: [
      'Swarmscope simulates a Docker Swarm of three nodes. You don’t need Docker installed. Start a small web app, and see on a map how its services reach each other.',
      'Swarmscope 模拟一个由三个节点组成的 Docker Swarm，无需安装 Docker。启动一个小型 Web 应用，在连接图中查看各服务如何互相访问。',
    ],
    button: { label: ['Start with an Example', '从示例开始'], command: 'startExample', with: 'demo' },
    alt: ['Three nodes with tasks of three services on two networks', '三个节点，两个网络中三个服务的任务'],
    done: onCommand('startExample'),
  },
  scale: {
    title: ['Scale a service', '伸缩服务'],
    description: [
      'Choose a service and a number of replicas. The scheduler places each new task on a node that has few tasks.',
      '选择一个服务和副本数量。调度器会将新任务放到任务较少的节点上。',
    ],
    button: { label: ['Scale a Service', '伸缩服务'], command: 'scaleService' },
    alt: ['A service grows from three to six tasks', '服务从三个任务增加到六个'],
    done: onCommand('scaleService'),
  },
  break: {
    title: ['Break a node', '使节点故障'],
    description: [
      'Power a node off. The swarm misses its heartbeats after a few seconds, and starts its tasks on the other nodes.',
      '关闭一个节点的电源。几秒后集群收不到它的心跳，并在其他节点上启动它的任务。',
    ],
    button: { label: ['Power a Node Off', '关闭节点电源'], command: 'powerOffNode' },
    alt: ['A node fails, and its tasks start on two others', '一个节点故障，其任务在另外两个节点上启动'],
    done: onCommand('powerOffNode', 'cutNode', 'showExperiments'),
  },
  dns: {
    title: ['Ask the DNS', '查询 DNS'],
    description: [
      'Choose a container and a name. The answer shows the addresses, and each step of the lookup.',
      '选择一个容器和一个名称。应答会显示地址以及查找的每个步骤。',
    ],
    button: { label: ['Ask the DNS', '查询 DNS'], command: 'askDns' },
    alt: ['The name of a service, and the addresses behind it', '服务的名称及其对应的地址'],
    done: onCommand('askDns'),
  },
  update: {
    title: ['Plan an update', '规划更新'],
    description: [
      'Preview an update before you apply it: see each task stop and start, and what a broken image would do.',
      '在更新之前先播放一遍：可以看到每个任务的停止和启动，以及镜像损坏时的结果。',
    ],
    button: { label: ['Plan an Update', '规划更新'], command: 'showRollout' },
    alt: ['Four tasks change to a new version one after the other', '四个任务依次更换为新版本'],
    done: onCommand('showRollout', 'updateImage', 'updateService'),
  },
  lesson: {
    title: ['Take a lesson', '学习课程'],
    description: [
      'Eleven short lessons explain swarms, starting with your first service. Each step is ticked when your swarm meets its goal.',
      '十一个简短的课程从第一个服务开始讲解集群。当您的集群符合步骤的要求时，该步骤会打勾。',
    ],
    button: { label: ['Start a Lesson', '开始课程'], command: 'startLesson' },
    alt: ['A lesson whose first two steps are ticked', '前两个步骤已打勾的课程'],
    done: onCommand('startLesson'),
  },
  stack: {
    title: ['Check your own stack file', '检查您自己的堆栈文件'],
    description: [
      'Open a Compose file. Swarmscope underlines everything that a swarm ignores or refuses. Press *Run It Here* above `services:` to start the stack on the simulated swarm.',
      '打开一个 Compose 文件。Swarmscope 会标出集群忽略或拒绝的所有内容。按 `services:` 上方的*在此运行*，在模拟集群上启动该堆栈。',
    ],
    button: { label: ['Open a Stack File', '打开堆栈文件'], command: 'workbench.action.files.openFile' },
    alt: ['A stack file with a warning', '带有警告的堆栈文件'],
    done: ['onContext:swarmscope.stackFile == own', ...onCommand('planStack', 'runHere')],
  },
  real: {
    title: ['Connect your real swarm', '连接您的真实集群'],
    description: [
      'The same views work on a real swarm. Choose a Docker context, or enter an address. Swarmscope changes it only when you tell it to.',
      '相同的视图也适用于真实集群。选择一个 Docker 上下文或输入地址。只有在您要求时，Swarmscope 才会更改它。',
    ],
    button: { label: ['Connect to a Real Swarm', '连接到真实集群'], command: 'connectReal' },
    alt: ['The editor is connected to three servers', '编辑器连接到三台服务器'],
    done: onCommand('connectReal'),
    when: whenDesktop,
  },
};

export function walkthroughs(texts: Texts) {
  return [
    {
      id: 'start',
      title: texts.add('walkthrough', ['Get Started with Swarmscope', 'Swarmscope 入门']),
      description: texts.add('walkthrough.description', [
        'Run a swarm in the editor, break it, and understand it.',
        '在编辑器中运行集群、制造故障并理解它。',
      ]),
      steps: Object.entries(steps).map(([id, { title, description, button, alt, done, when }]) => {
        const command = button.command.startsWith('workbench.') ? button.command : `swarmscope.${button.command}`;
        const argument = button.with === undefined ? '' : `?${encodeURIComponent(JSON.stringify(button.with))}`;
        const withButton = (language: 0 | 1) =>
          `${description[language]}\n[${button.label[language]}](command:${command}${argument})`;
        return {
          id,
          title: texts.add(`walkthrough.${id}`, title),
          description: texts.add(`walkthrough.${id}.description`, [withButton(0), withButton(1)]),
          media: { svg: `media/walkthrough/${id}.svg`, altText: texts.add(`walkthrough.${id}.picture`, alt) },
          completionEvents: done,
          ...(when !== undefined && { when }),
        };
      }),
    },
  ];
}
