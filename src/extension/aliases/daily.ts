// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these strings are shell code with parameter expansions
import type { Shell } from '../../terminal/aliases/shells';
import { t } from '../../views/model/l10n';

export interface DailyAlias {
  readonly name: string;
  readonly operands: string;
  readonly about: string;
  /** The alias's command, in Bash syntax. */
  readonly text: string;
  /**
   * Hand-written function bodies, for shells in which the Bash command needs more changes than the syntax of its
   * arguments.
   */
  readonly bodies?: Readonly<Partial<Record<Shell, string>>>;
}

const failures = `docker service ps --no-trunc --format '{{if .Error}}{{.Name}}  {{.Node}}  {{.CurrentState}}  {{.Error}}{{end}}'`;
const container = (service: string) =>
  `docker ps -q -n 1 -f status=running -f "label=com.docker.swarm.service.name=${service}"`;
const notHere = `'No task of this service runs on this node. Its tasks:'`;
const places = `docker service ps -f desired-state=running --format '{{.Name}}  {{.Node}}'`;
const noVirtualIp = '{{.Spec.Name}} has no virtual IP: it uses dnsrr, or is on no overlay network.';

export function dailyAliases(): DailyAlias[] {
  const alias = (usage: string, about: string, text: string, bodies?: DailyAlias['bodies']): DailyAlias => {
    const [name = '', ...operands] = usage.split(' ');
    return { name, operands: operands.join(' '), about, text, bodies };
  };
  return [
    alias('drls', t('Lists the services'), 'docker service ls'),
    alias('drps SERVICE', t('Lists the current tasks of a service'), 'docker service ps -f desired-state=running "$@"'),
    alias('drfailed SERVICE', t('Lists failed tasks with their full errors'), `${failures} "$@" | grep .`, {
      powershell: `${failures} @args | Where-Object { $_ }`,
    }),
    alias('drlogs SERVICE', t('Follows the logs of a service'), 'docker service logs --follow --tail 50 "$@"'),
    alias(
      'drsh SERVICE [SHELL]',
      t('Opens a shell in a task on this node, or lists the nodes that run the service'),
      `local id="$(${container('$1')})"; if [ -n "$id" ]; then docker exec -it "$id" "\${2:-sh}"; else echo ${notHere}; ${places} "$1"; return 1; fi`,
      {
        fish: `set -l id (${container('$argv[1]')}); set -a argv sh; if test -n "$id"; docker exec -it $id $argv[2]; else; echo ${notHere}; ${places} $argv[1]; return 1; end`,
        powershell: `param($service, $shell = 'sh') $id = ${container('$service')}; if ($id) { docker exec -it $id $shell } else { ${notHere}; ${places} $service }`,
      },
    ),
    alias(
      'drrestart SERVICE',
      t('Restarts the tasks of a service, one after another'),
      'docker service update --force "$@"',
    ),
    alias(
      'drscale SERVICE NUMBER',
      t('Sets the number of replicas of a service'),
      'case "$1" in *=*) docker service scale "$@" ;; *) docker service scale "${@:3}" "$1=$2" ;; esac',
      {
        fish: `if string match -q -- '*=*' $argv[1]; docker service scale $argv; else; docker service scale $argv[3..] "$argv[1]=$argv[2]"; end`,
        powershell: `if ($args[0] -like '*=*') { docker service scale @args } else { docker service scale @($args | Select-Object -Skip 2) "$($args[0])=$($args[1])" }`,
      },
    ),
    alias(
      'drimage SERVICE IMAGE',
      t('Updates a service to another image'),
      'docker service update --image "$2" "${@:3}" "$1"',
    ),
    alias('drrollback SERVICE', t('Undoes the last update of a service'), 'docker service rollback "$@"'),
    alias(
      'drvip SERVICE',
      t('Prints the virtual IPs of a service'),
      `docker service inspect --format '{{range .Endpoint.VirtualIPs}}{{.Addr}} {{else}}${noVirtualIp}{{end}}' "$@"`,
    ),
    alias(
      'drdeploy FILE STACK',
      t('Deploys a stack, with your registry logins'),
      'docker stack deploy --with-registry-auth -c "$@"',
    ),
    alias('drstack STACK', t('Lists the current tasks of a stack'), 'docker stack ps -f desired-state=running "$@"'),
    alias('drnodes', t('Lists the nodes'), 'docker node ls'),
    alias(
      'drdrain NODE',
      t('Moves the tasks of a node to other nodes'),
      'docker node update --availability drain "$@"',
    ),
    alias('dractive NODE', t('Lets a node accept tasks again'), 'docker node update --availability active "$@"'),
  ];
}
