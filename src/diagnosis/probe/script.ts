/** Seconds after which the probe's tasks end by themselves. */
export const lifetime = 180;

/**
 * The script of each task. It serves a small and a large file. In each round it looks for the other tasks, fetches the
 * files that it hasn't got yet, and prints all that has worked so far: `round 2 name-10.0.1.3 small-10.0.1.3`.
 *
 * One DNS answer has room for a dozen addresses, so it asks several times. `ping` would need root. The large file fills a few
 * packets; a longer one would take a slow path for a broken one.
 */
export const script = `
end=$(($(date +%s) + ${lifetime}))
for tool in nslookup wget httpd timeout; do
  command -v $tool >/dev/null || { echo "the image has no $tool"; exit 1; }
done
mkdir /dev/shm/www /dev/shm/ok && cd /dev/shm/ok || exit 1
echo ok > ../www/small
printf '%4096s' x > ../www/large
httpd -p 8080 -h /dev/shm/www || exit 1
fetch() {
  [ -e $1-$2 ] || { timeout 3 wget -q -O /dev/null http://$2:8080/$1 2>/dev/null && : > $1-$2; }
}
all() {
  set -- $1-*
  [ -e $1 ] && [ $# -ge $NODES ]
}
round=0
until all large || [ $(date +%s) -ge $end ]; do
  for try in $(seq $((NODES / 4 + 1))); do
    all name || timeout 3 nslookup -type=a tasks.$SERVICE. 2>/dev/null | while read key address; do
      case $key$address in Address:*:*) ;; Address:*) : > name-$address ;; esac
    done
  done
  (
    for file in name-*; do
      [ -e $file ] && fetch small \${file#name-} && fetch large \${file#name-} &
    done
    wait
  )
  round=$((round + 1))
  echo round $round *
  sleep 1
done
left=$((end - $(date +%s)))
[ $left -le 0 ] || sleep $left`;

/** The steps from one task to another. Each needs the one before it. */
export const steps = ['name', 'small', 'large'] as const;
export type Step = (typeof steps)[number];

export interface Round {
  readonly number: number;
  /** The first step towards an address that hasn't worked. */
  failedStep(address: string): Step | undefined;
}

export function lastRound(log: readonly string[]): Round | undefined {
  const words = log.findLast((line) => /^round \d+/.test(line))?.split(' ');
  const passed = new Set(words);
  return (
    words && {
      number: Number(words[1]),
      failedStep: (address) => steps.find((step) => !passed.has(`${step}-${address}`)),
    }
  );
}
