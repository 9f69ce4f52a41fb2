import { expect, it } from 'vitest';
import { exec, run, testNode } from '../../../../simulation/daemon/testing/node';
import { second } from '../../../../simulation/runtime';

/** Serves PHP files with Apache, next to MySQL and Redis. Returns a function that requests a page. */
function pages(files: Readonly<Record<string, string>>, image = 'php:8.3-apache') {
  const { daemon, sim } = testNode({ preload: [image, 'mysql:8.0', 'redis'] });
  const usual = { subnets: [], internal: false, attachable: false, ipv6: false, options: {}, labels: {} };
  daemon.networks.create({ ...usual, name: 'net', driver: 'bridge' });
  const network = { NetworkMode: 'net' };
  run(daemon, 'redis', [], {}, network, 'redis');
  run(daemon, 'mysql:8.0', [], { Env: ['MYSQL_ROOT_PASSWORD=pw', 'MYSQL_DATABASE=shop'] }, network, 'db');
  for (const [name, text] of Object.entries(files)) daemon.disk.give(`/src/${name}`, text);
  const config = { Hostname: 'here', Env: ['NAME=<me>'] };
  const app = run(daemon, image, [], config, { ...network, Binds: ['/src:/var/www/html'] });
  sim.runFor(20 * second);
  return (path: string, ...words: string[]) => exec(daemon, app, ['curl', '-s', ...words, `localhost${path}`]).out;
}

it('a PHP page can use strings, arrays, functions and classes, and warns about an undefined variable', () => {
  const get = pages({
    'index.php': `<?php
require './lib.php';
$list = ['b' => 2, 'a' => [1, 'x']]; $copy = $list; $copy['a'][] = 3; ksort($list);
foreach ($list as $key => $one): ?>
<li><?= $key ?>=<?php echo is_array($one) ? count($one) : $one; ?></li>
<?php endforeach;
[$first, $rest] = [10, 3]; $text = <<<EOT
  {$copy['a'][2]} $list[b] \\$x
  EOT;
printf("%s %05.2f %d|%-4s|\\n", $text, $first / $rest, 7 % 4, 'ab');
echo json_encode(['a' => [1, true, null], 'b/c' => 1.5, 'd' => []]), PHP_EOL;
$shop = new Shop('one'); echo $shop->hello() . ' ' . Shop::$count . ' ' . Shop::KIND, "\\n";
try { fail(0); } catch (InvalidArgumentException | RuntimeException $e) { echo get($e->getMessage()), "\\n"; }
$add = fn($x) => $x + $first; echo implode(',', array_map($add, [1, 2])), ' ', $_GET['q'] ?? 'none', ' ', isset($list['z']) ? 1 : 2;
switch ('2') { case 1: echo 'no'; case 2: echo ' two'; break; default: echo 'no'; } $i = 0; while ($i++ < 2) echo $i; echo $absent;`,
    'lib.php': `<?php
abstract class Base { protected $name; public static int $count = 0; const KIND = 'k';
  function __construct(string $name) { $this->name = $name; self::$count++; } }
class Shop extends Base { function hello(): string { return "shop {$this->name}"; } }
function fail(int $x = 1) { if ($x === 0) throw new InvalidArgumentException('zero'); }
function get($x) { static $n; return strtoupper($x); }`.replace(' static $n;', ''),
  });
  expect(get('/?q=5')).toBe(
    '<li>a=2</li>\n<li>b=2</li>\n3 2 $x 03.33 3|ab  |\n{"a":[1,true,null],"b\\/c":1.5,"d":[]}\nshop one 1 k\nZERO\n11,12 5 2 two12' +
      '<br />\n<b>Warning</b>:  Undefined variable $absent in <b>/var/www/html/index.php</b> on line <b>15</b><br />\n',
  );
});

it('a PHP page queries MySQL and Redis, keeps sessions, and reports an unsimulated function', () => {
  const get = pages({
    'index.php': `<?php
$pdo = new PDO('mysql:host=db;dbname=shop', 'root', 'pw'); $pdo->exec('create table if not exists t (id int, name text)');
$s = $pdo->prepare('insert into t values (:id, :name)'); $s->execute(['id' => 1, ':name' => "O'Hara"]);
foreach ($pdo->query('select * from t') as $row) echo "$row[id] {$row['name']}\\n";
$old = mysqli_connect('db', 'root', 'pw', 'shop'); $found = $old->query('select name from t'); while ($row = $found->fetch_assoc()) echo $row['name'], $found->num_rows;
$redis = new Redis(); $redis->connect('redis', 6379); session_start(); $_SESSION['n'] = ($_SESSION['n'] ?? 0) + 1; echo ' ', $redis->incr('hits'), $_SESSION['n'], htmlspecialchars(getenv('NAME')), gethostname();`,
    'bad.php':
      "<?php try { new PDO('mysql:host=db', 'root', 'x'); } catch (PDOException $e) { http_response_code(503); die($e->getMessage()); }",
    'other.php': '<?php echo 1; echo imagecreate(1, 2);',
  });
  expect(get('/', '-H', 'Cookie: PHPSESSID=a')).toBe("1 O'Hara\nO'Hara1 11&lt;me&gt;here");
  expect(get('/', '-H', 'Cookie: PHPSESSID=a')).toContain(' 22&lt;');
  expect(get('/bad.php')).toMatch(/^SQLSTATE\[HY000\] \[1045\] Access denied for user 'root'/);
  expect(get('/other.php')).toContain("can't run /var/www/html/other.php");
});

it('before PHP 8.1, mysqli reports errors without throwing unless mysqli_report says so', () => {
  const files = {
    'index.php': `<?php $one = @mysqli_connect('db', 'root', 'wrong'); if (!$one) echo mysqli_connect_errno();
$two = new mysqli('db', 'root', 'pw', 'shop'); if (!$two->query('select * from none')) echo " $two->error";`,
    'strict.php': `<?php mysqli_report(MYSQLI_REPORT_ERROR | MYSQLI_REPORT_STRICT);
try { new mysqli('db', 'root', 'wrong'); } catch (mysqli_sql_exception $e) { echo 'thrown'; }`,
  };
  const get = pages(files, 'php:7.4-apache');
  expect([get('/strict.php'), get('/')]).toEqual(['thrown', "1045 Table 'shop.none' doesn't exist"]);
});

it('a PHP page runs instant shell commands, but reports slow ones and unknown constants as unsimulated', () => {
  const get = pages({
    'index.php': `<?php echo shell_exec('hostname | tr a-z A-Z'); exec('echo a; exit 3', $lines, $code); echo trim("/$lines[0]]", '/]'), $code;`,
    'slow.php': `<?php echo shell_exec('sleep 1; echo late');`,
    'constant.php': '<?php echo PHP_SHLIB_SUFFIX;',
  });
  expect(get('/')).toBe('HERE\na3');
  for (const path of ['/slow.php', '/constant.php']) expect(get(path)).toContain("the simulation can't run");
});

it('PHP still serves the next page after a page that loops forever', () => {
  const get = pages({
    'slow.php': '<?php while (true) time();',
    'index.php': '<?php ob_implicit_flush(); echo "next";',
  });
  expect([get('/slow.php'), get('/')]).toEqual([expect.stringContaining("can't run"), 'next']);
});
