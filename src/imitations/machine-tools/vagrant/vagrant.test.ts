// Tests for projects whose machines are defined in a Vagrantfile.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { runScript, runShell, scriptFolder } from '../../../program/sh/testing/run';

const { cwd } = scriptFolder();
let count = 0;

/** Creates a project folder with a space in its name. */
function project(files: Record<string, string>): string {
  const folder = path.join(cwd, `project ${++count}`);
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

const configured = (lines: string) => `Vagrant.configure("2") do |config|\nconfig.vm.box = "any/box"\n${lines}\nend\n`;

const swarm = {
  Vagrantfile: configured(`
    { "boss" => 10, "hand" => 11, "swarm-2" => 12 }.each do |name, last|
      config.vm.define name, primary: last == 10 do |one|
        one.vm.hostname = "#{name}.example.test"
        one.vm.network :private_network, ip: "192.168.56.#{last}"
        one.vm.network "forwarded_port", guest: 80, host: 8000 + last
        one.vm.provider("virtualbox") { |box| box.memory = 1024; box.customize ["modifyvm", :id, "--cpus", 3] }
        one.vm.provision "shell", path: name == "boss" ? "first.sh" : "other.sh", args: ["192.168.56.10"]
      end
    end`),
  'first.sh':
    'docker swarm init --advertise-addr $1 > /dev/null\r\ndocker swarm join-token -q worker > /vagrant/token\r\n',
  'other.sh': 'docker swarm join --token $(cat /vagrant/token) $1:2377',
  'site/index.html': 'one\n',
};

it('Vagrant machines form a swarm through the synced folder, without changing the real folder', async () => {
  const folder = project(swarm);
  const { out } = await runScript(
    folder,
    `vagrant up | grep -e join -e "boss' up"
    vagrant ssh -c "docker node ls --format '{{.Hostname}} {{.Status}}'; docker info -f '{{.Swarm.NodeAddr}} {{.NCPU}} {{.MemTotal}}'"
    vagrant ssh boss -- docker service create -q --name web --mode global -p 80:80 --mount type=bind,src=/vagrant/site,dst=/usr/share/nginx/html nginx > /dev/null
    curl -s localhost:8011; echo two > site/index.html; vagrant ssh hand -c 'curl -s localhost:8011 || curl -s localhost'; cut -c1-6 token`,
  );
  expect(out).toBe(
    "Bringing machine 'boss' up with 'virtualbox' provider...\n" +
      '    hand: This node joined a swarm as a worker.\n    swarm-2: This node joined a swarm as a worker.\n' +
      'boss Ready\nhand Ready\nswarm-2 Ready\n192.168.56.10 3 1073741824\none\ntwo\nSWMTKN\n',
  );
  expect(fs.readdirSync(folder).sort()).toEqual(['Vagrantfile', 'first.sh', 'other.sh', 'site']);
});

it('Vagrant machines can be halted, suspended, resumed and destroyed, and a tutorial can log in to them', async () => {
  const folder = project({
    ...swarm,
    page: `vagrant up --help | cut -c1-5
vagrant up > /dev/null
vagrant halt /^h/ > /dev/null
vagrant ssh boss
docker node ls | grep -c Down
ls -A ~
exit
vagrant ssh hand -c true 2>&1
vagrant up hand | grep -c -e 'already provisioned' -e 'Running'
vagrant suspend hand > /dev/null; vagrant status | grep -c saved
vagrant ssh boss -c 'docker node ls' | grep -c Down
vagrant resume hand > /dev/null; vagrant ssh boss -c 'docker node ls' | grep -c Down
vagrant suspend > /dev/null; sleep 60; vagrant up > /dev/null
vagrant ssh boss -c 'docker events --since 100s --until 0s' | grep -c state.new=down
yes n | vagrant destroy hand > /dev/null; vagrant destroy -f swarm-2 > /dev/null; vagrant status | grep box
vagrant up none 2>&1`,
  });
  expect((await runShell(folder, ['page'])).out).toBe(
    'Usage\nComma\n1\n.ssh\nVM must be running to open SSH connection. Run `vagrant up` first.\n1\n1\n1\n0\n0\n' +
      'boss                      running (virtualbox)\nhand                      running (virtualbox)\nswarm-2                   not created (virtualbox)\n' +
      "The machine with the name 'none' was not found configured for this Vagrant environment.\n",
  );
});

it('Vagrant runs common provisioners first, runs each only when due, and stops at the first failure', async () => {
  const folder = project({
    'conf/a': 'copied\n',
    Vagrantfile: configured(`
      config.vm.define "one" do |one|
        one.vm.provision "file", source: "conf", destination: "~/settings"
        one.vm.provision("shell") { |s| s.inline = 'echo "> $(whoami) $1 $A $(cat settings/a)"'; s.args = "'a b'"; s.env = { A: 1 } }
        one.vm.provision "shell", inline: "echo '>' $(whoami)", privileged: false, run: "always"
        one.vm.provision "late", type: "shell", inline: "echo '> late' >&2; exit 3", run: "never"
        one.vm.provision("docker") { |d| d.run "web", image: "nginx", args: "-p 80:80" }
        one.vm.provision("ansible") { |a| a.playbook = "site.yml" }
      end
      config.vm.define "spare", autostart: false
      config.vm.provision "shell", inline: "echo '> common'"`),
  });
  const { out, err } = await runScript(
    folder,
    `for words in up reload 'provision --provision-with late'; do vagrant $words | grep -o ': > .*'; echo \${PIPESTATUS[0]}; done
    vagrant ssh one -c 'docker ps --format "{{.Names}}"'; vagrant status spare --machine-readable | grep -o ',spare,state,not_created' >&2 && vagrant status spare | grep -o 'not created'`,
  );
  expect(out).toBe(
    ': > common\n: > root a b 1 copied\n: > vagrant\n0\n: > vagrant\n0\n: > late\n1\nweb\nnot created\n',
  );
  expect(err).toMatch(/^# The provisioner ansible isn't simulated.*\nThe SSH command responded with a non-zero/);
});

it('a Vagrant synced folder that is too large to copy still passes the join token between machines', async () => {
  const folder = project({ ...swarm, 'film.mp4': 'x'.repeat(17 * 1024 ** 2) });
  const { out, err } = await runScript(folder, 'vagrant up boss hand | grep -c joined');
  expect([out, err]).toEqual(['1\n', expect.stringContaining('is too large to copy')]);
});

it("Vagrant's hostmanager, docker_compose and reload plugins work, and ssh -L forwards to the machine", async () => {
  const folder = project({
    'compose.yml': 'services: {web: {image: nginx, ports: ["80:80"], restart: always}, once: {image: redis}}',
    Vagrantfile: configured(`
      config.vm.hostname = "shop.example.test"
      config.vm.network "private_network", ip: "192.168.56.20"
      config.vm.provision :hostmanager
      config.vm.provision :docker_compose, yml: "/vagrant/compose.yml"
      config.vm.provision :reload`),
  });
  const { out } = await runScript(
    folder,
    `vagrant up > /dev/null; sleep 5; vagrant ssh -c 'grep example /etc/hosts; docker ps --format "{{.Image}}"'
    ssh -fNL 8080:localhost:80 vagrant@$(vagrant ssh-config | awk '/HostName/{print $2}'); curl -s localhost:8080 | grep -c '<title>Welcome'`,
  );
  expect(out).toBe('192.168.56.20\tshop.example.test shop\nnginx\n1\n');
});

// The real Ruby 3.1 prints the same output.
it.each([
  ['a = [3, 1, 2]; a << 9; puts a.sort.map { |n| "#{n * 2}" }.join("-"), a.first(2).inspect', '2-4-6-18\n[3, 1]'],
  ['h = { a: { "b" => [7] } }; h[:c] ||= 2; puts h.dig(:a, "b", 0), h.fetch(:x, 5), h.keys.size', '7\n5\n2'],
  ['{ a: 1, b: 2 }.each_with_index { |(k, v), i| next if i == 0; puts "#{k}#{v}#{i}" }', 'b21'],
  ['puts 7 / 2, (7 / 2.0).ceil, -7 % 3, "%02d-%s" % [3, :x], "10.0.0.5".split(".")[0..2].join', '3\n4\n2\n03-x\n1000'],
  ['puts 1.is_a?(Integer), "1".is_a?(Hash), 2 === 2', 'true\nfalse\ntrue'],
  ['def ip(n, base = 10) return "x" if n > 5; "10.#{base + n}" end; puts ip(1), ip(6), ip(1, 0)', '10.11\nx\n10.1'],
  ['t = "a"; 3.times { |i| t << i.to_s }; for i in 1...3 do t += "!" end; puts t, i', 'a012!!\n2'],
  ['puts case "node12" when /^m/, "x" then 1 when /\\d+$/ then 2 else 3 end, "a-b-c".gsub(/-(.)/, "\\\\1")', '2\nabc'],
  [
    '$s = <<~T\n  é #{ENV["N"]&.to_i || 4}\n   \\$x\nT\nputs $s, ARGV[0], defined?(Nope).nil?',
    'é 4\n $x\nvalidate\ntrue',
  ],
  ['require "yaml"; puts YAML.load_file(File.join(File.dirname(__FILE__), "s.yml"))["nodes"].map(&:upcase)', 'A\nB'],
  ['File.open("o", "w") { |f| f.puts 1; f.write `echo two` }; print File.read("o") unless system("false")', '1\ntwo'],
  ['File.write("e", "a\\nb"); File.foreach("e") { |line| puts line.strip.upcase }', 'A\nB'],
])("a Vagrantfile's Ruby code prints the same as real Ruby: %s", async (text, printed) => {
  const folder = project({ Vagrantfile: `\ufeff${text}\n`, 's.yml': '\ufeffnodes: [a, b]\r\n' });
  const { out, err } = await runScript(folder, 'vagrant validate');
  expect(err + out).toBe(`${printed}\nVagrantfile validated successfully.\n`);
});

it.each([
  ['\nif true', /^Vagrantfile:2: syntax error/],
  ['\n\nclass Box; end', /^Vagrantfile:3: `class Box; end' isn't simulated/],
  [configured('config.vm.define("a") { |a| a.vm.hostname = "a" + 1 }'), /^Vagrantfile:3: 1 isn't a string/],
  ['Socket.gethostname', /Socket isn't defined, or isn't simulated/],
  ['raise "#{(IPAddr.new("10.0.0.254") + 1).succ}"', /10\.0\.1\.0/],
  ['[].constructor', /`constructor' of \[\] isn't simulated/],
  ['while true do end', /takes too long/],
  ['(1..9999999999).each {}', /more than \d+ members/],
])(
  'vagrant up rejects an invalid or unsupported Vagrantfile with an error message: %s',
  async (Vagrantfile, message) => {
    const { status, err } = await runScript(project({ Vagrantfile }), 'vagrant up');
    expect([status, err.replace(/^# .*\n/, '')]).toEqual([1, expect.stringMatching(message)]);
  },
);

it.each(['path: "setup.sh"', 'inline: "bash /vagrant/setup.sh"'])(
  "a Vagrant shell provisioner with %s doesn't find Docker until it has installed it",
  async (script) => {
    const folder = project({
      Vagrantfile: configured(`config.vm.provision "shell", ${script}`),
      'setup.sh':
        'if ! which docker > /dev/null; then apt-get -qq install docker.io; echo fresh; fi; command -v docker',
    });
    const { out } = await runScript(folder, 'vagrant up; vagrant provision');
    expect(out.match(/fresh|\/usr\/bin\/docker/g)).toEqual(['fresh', '/usr/bin/docker', '/usr/bin/docker']);
  },
);

it('Vagrant triggers run on the host or on a machine, before or after their commands', async () => {
  const Vagrantfile = configured(`%w[a b].each { |name| config.vm.define name }
    config.trigger.after :up, only_on: "b", run: { inline: "vagrant ssh a -c 'echo from $HOSTNAME'" }
    config.trigger.before [:halt], run_remote: { inline: "echo from $HOSTNAME; false" }`);
  const { out } = await runScript(
    project({ Vagrantfile }),
    '{ vagrant up; vagrant halt a; vagrant status; } | grep -E "from|^a "',
  );
  expect(out).toBe(`    b: from a\n    a: from a\n${'a'.padEnd(26)}running (virtualbox)\n`);
});

it("vagrant up for one machine ignores a missing file that another machine's block reads", async () => {
  const folder = project({
    Vagrantfile: configured(`
      config.vm.define("first") { |one| one.vm.provision "shell", inline: "echo kept > /vagrant/word" }
      config.vm.define("second") { |one| one.vm.provision "shell", inline: "echo got #{File.read('word').strip}" }`),
  });
  const { out } = await runScript(
    folder,
    'vagrant up second 2> /dev/null; echo $?; vagrant up first > /dev/null; vagrant up second | grep got',
  );
  expect(out).toBe('1\n    second: got kept\n');
});
