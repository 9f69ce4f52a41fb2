// biome-ignore-all lint/suspicious/noTemplateCurlyInString: snippets use this syntax for placeholders
import { say } from '../checks/file-problem';
import type { FileNames, StackSnippet } from './snippet-fields';
import { choiceField, externalObject, unusedNameField } from './snippet-fields';

const service = ['services', '*'];
const deploy = [...service, 'deploy'];

/** Returns the snippets for a file. They offer the file's names as choices, and declare only unused names. */
export function snippetList(names: FileNames): StackSnippet[] {
  return [...serviceSnippets(names), ...objectSnippets(names), ...serviceKeySnippets(names), ...deploySnippets()];
}

/** Returns the snippets for a whole stack file and for whole services. */
function serviceSnippets(names: FileNames): StackSnippet[] {
  return [
    {
      prefix: 'swarm-stack',
      detail: say('A whole stack file: one service on an overlay network'),
      under: [],
      lines: [
        'services:',
        '\t${1:web}:',
        '\t\timage: ${2:nginx:alpine}',
        '\t\tnetworks: [${3:front}]',
        '\t\tports:',
        '\t\t\t- target: ${4:80}',
        '\t\t\t  published: ${5:8080}',
        '\t\tdeploy:',
        '\t\t\treplicas: ${6:2}$0',
        '',
        'networks:',
        '\t${3:front}:',
        '\t\tdriver: overlay',
      ],
    },
    {
      prefix: 'swarm-service',
      detail: say('A replicated service with its deploy section'),
      under: ['services'],
      lines: [
        `${unusedNameField(names, 'services', 'web')}:`,
        '\timage: ${2:nginx:alpine}',
        `\tnetworks: [${choiceField(names, 3, 'networks', 'default')}]`,
        '\tdeploy:',
        '\t\treplicas: ${4:3}',
        '\t\tendpoint_mode: ${5|vip,dnsrr|}',
        '\t\tresources:',
        '\t\t\tlimits:',
        "\t\t\t\tcpus: '${6:0.50}'",
        '\t\t\t\tmemory: ${7:128M}',
        '\t\t\treservations:',
        '\t\t\t\tmemory: ${8:64M}',
        '\t\trestart_policy:',
        '\t\t\tcondition: ${9|any,on-failure,none|}',
        '\t\t\tdelay: 5s',
      ],
    },
    {
      prefix: 'swarm-global',
      detail: say('A global service with one task on every node, for example a monitoring agent'),
      under: ['services'],
      lines: [
        `${unusedNameField(names, 'services', 'util')}:`,
        '\timage: ${2:alpine:3}',
        '\tcommand: ${3:sleep infinity}',
        `\tnetworks: [${choiceField(names, 4, 'networks', 'default')}]`,
        '\tdeploy:',
        '\t\tmode: global',
      ],
    },
  ];
}

/** Returns the snippets that declare networks, secrets and configs. */
function objectSnippets(names: FileNames): StackSnippet[] {
  return [
    {
      prefix: 'swarm-network',
      detail: say('An encrypted overlay network'),
      under: ['networks'],
      lines: [
        `${unusedNameField(names, 'networks', 'collabnet')}:`,
        '\tdriver: overlay',
        '\tattachable: ${2|false,true|}',
        '\tdriver_opts:',
        "\t\tencrypted: 'true'",
      ],
    },
    {
      prefix: 'swarm-subnet',
      detail: say('The IP address range (subnet) of this network'),
      under: ['networks', '*'],
      lines: ['ipam:', '\tconfig:', `\t\t- subnet: \${1:10.20.${names('networks').length % 256}.0/24}`],
    },
    {
      prefix: 'swarm-secrets',
      detail: say('Use a secret that the swarm already has, or create a secret from a file'),
      under: ['secrets'],
      lines: [`${unusedNameField(names, 'secrets', 'db_password')}:`, '\t${2|external: true,file: ./db_password.txt|}'],
    },
    {
      prefix: 'swarm-configs',
      detail: say('Use a config that the swarm already has, or create a config from a file'),
      under: ['configs'],
      lines: [`${unusedNameField(names, 'configs', 'site')}:`, '\t${2|external: true,file: ./site.conf|}'],
    },
  ];
}

/** Returns the snippets for a service's keys outside `deploy`. */
function serviceKeySnippets(names: FileNames): StackSnippet[] {
  return [
    {
      prefix: 'swarm-use-network',
      detail: say('Attaches the service to a network that this file declares'),
      under: service,
      lines: ['networks:', `\t- ${choiceField(names, 1, 'networks', 'default')}`],
    },
    {
      prefix: 'swarm-use-secret',
      detail: say('Gives the service a secret, as a file under /run/secrets'),
      under: [...service, 'secrets'],
      lines: [`- source: ${choiceField(names, 1, 'secrets', 'db_password')}`, '  mode: ${2:0400}'],
      declares: names('secrets').length > 0 ? [] : [externalObject('secrets', 'db_password')],
    },
    {
      prefix: 'swarm-use-config',
      detail: say('Gives the service a config, as a file at the path that you choose'),
      under: [...service, 'configs'],
      lines: [`- source: ${choiceField(names, 1, 'configs', 'site')}`, '  target: ${2:/etc/nginx/conf.d/site.conf}'],
      declares: names('configs').length > 0 ? [] : [externalObject('configs', 'site')],
    },
    {
      prefix: 'swarm-healthcheck',
      detail: say('A health check, which a task must pass before it is added to the DNS'),
      under: service,
      lines: [
        'healthcheck:',
        '\ttest: ["CMD", "${1:wget}", "${2:-qO-}", "${3:http://127.0.0.1/}"]',
        '\tinterval: ${4:10s}',
        '\ttimeout: ${5:3s}',
        '\tretries: ${6:3}',
        '\tstart_period: ${7:10s}',
      ],
    },
  ];
}

/** Returns the snippets for a service's `deploy` section. */
function deploySnippets(): StackSnippet[] {
  return [
    {
      prefix: 'swarm-dnsrr',
      detail: say('The name resolves to the addresses of all tasks. Ingress ports don’t work in this endpoint mode.'),
      under: deploy,
      lines: ['endpoint_mode: dnsrr'],
      avoidsIngress: true,
    },
    {
      prefix: 'swarm-update',
      detail: say('Speed and order of a rolling update, and the reaction to a failure'),
      under: deploy,
      lines: [
        'update_config:',
        '\tparallelism: ${1:1}',
        '\tdelay: ${2:5s}',
        '\torder: ${3|stop-first,start-first|}',
        '\tmonitor: ${4:5s}',
        '\tfailure_action: ${5|pause,rollback,continue|}',
        '\tmax_failure_ratio: ${6:0}',
        'rollback_config:',
        '\tparallelism: ${7:1}',
        '\torder: ${8|stop-first,start-first|}',
      ],
    },
    {
      prefix: 'swarm-update-no-outage',
      detail: say(
        'An update without an outage: each new task starts before an old one stops, and a failure rolls back',
      ),
      under: deploy,
      lines: [
        '# A health check keeps requests away from a new task until it is ready.',
        'update_config:',
        '\torder: start-first',
        '\tparallelism: ${1:1}',
        '\tdelay: ${2:10s}',
        '\tmonitor: ${3:30s}',
        '\tfailure_action: rollback',
        'rollback_config:',
        '\torder: start-first',
      ],
    },
    {
      prefix: 'swarm-resources',
      detail: say('The memory that a task reserves, and the most that it may use'),
      under: deploy,
      lines: ['resources:', '\treservations:', '\t\tmemory: ${1:64M}', '\tlimits:', '\t\tmemory: ${2:512M}'],
    },
    {
      prefix: 'swarm-placement',
      detail: say('Placement constraints and preferences for the tasks'),
      under: deploy,
      lines: [
        'placement:',
        '\tconstraints:',
        '\t\t- ${1|node.role == worker,node.role == manager,node.labels.zone == a,node.platform.os == linux|}',
        '\tpreferences:',
        '\t\t- spread: node.labels.${2:zone}',
      ],
    },
  ];
}
