import { probeLifetime } from '../../observation/probed';

/** The port on which the probe's tasks serve their files. */
export const serverPort = 8080;

/** The MTUs that the probe tries on a path that loses large packets. */
const mtuSteps = [1450, 1400, 1350, 1300, 1250, 1200, 1100, 1000, 800, 576];
/** The bytes of the headers of VXLAN, IP and TCP. A file that is so much smaller than an MTU fills a packet. */
const packetHeaders = 50 + 20 + 32;

/**
 * The script of each task. It serves a small and a large file. In each round it looks for the other tasks of `$SERVICE`,
 * fetches the files that it hasn't got yet, and prints all that has worked so far: `round 2 name-10.0.1.3 small-10.0.1.3`.
 * `$PLAIN` names the same tasks on a network without encryption, for comparison.
 *
 * It also sends a request for each task to the virtual IP, and to `$PORT` of its own node, which is its gateway. Only the
 * outcomes of the present round count there: `vip-ok mesh-refused`.
 *
 * One DNS answer has room for a dozen addresses, so it asks several times. The large file fills a few
 * packets; a longer one would take a slow path for a broken one. From the first task whose large file doesn't arrive, it
 * fetches one file for each smaller MTU: `mtu1400-10.0.1.3`. HTTP's headers may share that packet, so the result errs low.
 */
export const probeScript = `
end=$(($(date +%s) + ${probeLifetime}))
for tool in nslookup wget httpd timeout \${PORT:+ip}; do
  command -v $tool >/dev/null || { echo "the image has no $tool"; exit 1; }
done
mkdir /dev/shm/www /dev/shm/ok && cd /dev/shm/ok || exit 1
echo ok > ../www/small
echo ok > ../www/plain
printf '%4096s' x > ../www/large
${mtuSteps.map((mtu) => `printf '%${mtu - packetHeaders}s' x > ../www/mtu${mtu}`).join('\n')}
httpd -p ${serverPort} -h /dev/shm/www || exit 1
fetch() {
  [ -e $1-$2 ] || { timeout 3 wget -q -O /dev/null http://$2:${serverPort}/$1 2>/dev/null && : > $1-$2; }
}
all() {
  set -- $1-*
  [ -e $1 ] && [ $# -ge $NODES ]
}
resolve() {
  timeout 3 nslookup -type=a $1. 2>/dev/null | while read key address; do
    case $key$address in Address:*:*) ;; Address:*) echo $address ;; esac
  done
}
discover() {
  for try in $(seq $((NODES / 4 + 1))); do
    all $1 || for address in $(resolve tasks.$2); do : > $1-$address; done
  done
}
balance() {
  for try in $(seq $NODES); do
    case $(timeout 3 wget -q -O - http://$2/small 2>&1) in
      ok) : > $1-ok ;;
      *refused*) : > $1-refused ;;
      *) : > $1-silent ;;
    esac &
  done
  wait
}
measure() {
  for file in small-*; do
    [ -e $file ] && [ ! -e large-\${file#small-} ] || continue
    for mtu in ${mtuSteps.join(' ')}; do fetch mtu$mtu \${file#small-} & done
    break
  done
  wait
}
works() {
  [ "$(echo $1-*)" = $1-ok ]
}
[ -z "$PORT" ] || gateway=$(ip route | while read to via address rest; do [ $to != default ] || echo $address; done)
round=0
until { all large && works vip && { [ -z "$gateway" ] || works mesh; }; } || [ $(date +%s) -ge $end ]; do
  discover name $SERVICE
  [ -z "$PLAIN" ] || discover peer $PLAIN
  rm -f vip-* mesh-*
  (
    for file in name-*; do
      [ -e $file ] && fetch small \${file#name-} && fetch large \${file#name-} &
    done
    measure &
    for file in peer-*; do
      [ -e $file ] && fetch plain \${file#peer-} &
    done
    if all name || [ $round -ge 2 ]; then
      for address in $(resolve $SERVICE); do balance vip $address:${serverPort} & done
      [ -z "$gateway" ] || balance mesh $gateway:$PORT &
    fi
    wait
  )
  round=$((round + 1))
  echo round $round *
  sleep 1
done
left=$((end - $(date +%s)))
[ $left -le 0 ] || sleep $left`;

/** The steps of testing the path between two tasks. Each step needs the previous step. */
export const probeSteps = ['name', 'small', 'large'] as const;
export type Step = (typeof probeSteps)[number];

/** One of a node's two load balancers: for virtual IPs, or for the routing mesh. */
export type Balancer = 'vip' | 'mesh';

/** The outcome of the requests through a balancer. `partly`: only some got an answer. */
export type BalancerOutcome = 'ok' | 'partly' | 'refused' | 'silent' | 'unknown';

export interface Round {
  readonly number: number;
  /** Returns the first step that failed for an address. */
  failedStep(address: string): Step | undefined;
  /** True if an address on the unencrypted network has answered. */
  reachesPlain(address: string): boolean;
  /** Returns the largest MTU whose file has arrived from an address. */
  largestMtu(address: string): number | undefined;
  through(balancer: Balancer): BalancerOutcome;
}

export function lastRound(log: readonly string[]): Round | undefined {
  const words = log.findLast((line) => /^round \d+/.test(line))?.split(' ');
  const passed = new Set(words);
  return (
    words && {
      number: Number(words[1]),
      failedStep: (address) => probeSteps.find((step) => !passed.has(`${step}-${address}`)),
      reachesPlain: (address) => passed.has(`plain-${address}`),
      largestMtu: (address) => mtuSteps.find((mtu) => passed.has(`mtu${mtu}-${address}`)),
      through(balancer) {
        const seen = (['ok', 'silent', 'refused'] as const).filter((outcome) => passed.has(`${balancer}-${outcome}`));
        return seen[0] === 'ok' && seen.length > 1 ? 'partly' : (seen[0] ?? 'unknown');
      },
    }
  );
}
