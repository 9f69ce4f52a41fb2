import fs from 'node:fs';
import { expect, it } from 'vitest';
import { emptyFolder } from '../../../program/sh/testing/empty-folder';

const { cwd, run, page } = emptyFolder();

it('ssh and scp reach Vagrant machines by forwarded ports, and vagrant destroy reads typed answers', async () => {
  fs.mkdirSync(`${cwd}/v`);
  fs.writeFileSync(
    `${cwd}/v/Vagrantfile`,
    'Vagrant.configure("2") { |c| c.vm.box = "x"; %w[aa bb].each { |n| c.vm.define n } }',
  );
  const { out, status } = await page(`cd v; vagrant up > /dev/null
    ssh -p 2222 vagrant@127.0.0.1 hostname
    scp -p -P 2200 Vagrantfile vagrant@localhost:/opt/f
    vagrant ssh bb -c 'ls /opt'
    vagrant destroy
    y
    y`);
  expect(out).toMatch(/^aa\nf\n.*bb: Destroying.*aa: Destroying/s);
  expect(status).toBe(0);
});

it('vagrant scp and vagrant upload copy files to a machine, and vagrant scp copies them back', async () => {
  const { out } =
    await run(`mkdir v; cd v; echo 'Vagrant.configure("2") { |c| c.vm.box = "debian/bookworm64" }' > Vagrantfile
    vagrant up >/dev/null; mkdir d back; echo one > d/a; echo two > b; vagrant scp d :~/; vagrant upload b d/b >/dev/null
    vagrant ssh -c 'ls /home/vagrant/d'; vagrant scp 'default:d/*' back/; cat back/*`);
  expect(out).toBe('a\nb\none\ntwo\n');
});

it('a Vagrantfile can extend String, define modules, and auto-correct a port that is taken', async () => {
  const { out } = await run(`mkdir v; cd v; cat > Vagrantfile <<'E'
class String
  def marked(sign) "#{sign}#{self}" end
  def red; marked('!') end
end
module OS
  def OS.windows?; (/mswin|mingw/ =~ RUBY_PLATFORM) != nil end
  def self.unix?; !OS.windows? end
end
printf "%s\n", "a b".shellescape.red if OS.unix?
Vagrant.configure(2) do |c|
  c.vm.box = 'x'
  c.vm.network 'forwarded_port', guest: 80, host: 8080, auto_correct: true
  %w[a b].each { |n| c.vm.define n }
end
E
vagrant up`);
  expect(out).toMatch(/^!a\\ b\n.*a: 80 .guest. => 8080.*b: 80 .guest. => 2200/s);
});
