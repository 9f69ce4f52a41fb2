import { expect, it } from 'vitest';
import { scriptFolder } from '../../program/sh/testing/run';

const { run } = scriptFolder();

async function printed(script: string): Promise<string[]> {
  const { status, out, err } = await run(`set -e\n${script}`);
  expect(status, err).toBe(0);
  return out.trimEnd().split('\n');
}

it('a machine accepts a swap file and kernel settings made with sysctl, /proc and /sys', async () => {
  const lines = await printed(`dd if=/dev/zero of=/swapfile bs=1M count=1024; chmod 600 /swapfile; docker ps -q
    stat -c '%s %a' /swapfile; ssh swarm-2 'truncate -s 2G /swapfile; docker ps -q; stat -c %s /swapfile'
    dd if=/dev/zero of=real bs=1M count=1024 || ls | wc -l
    echo vm.max_map_count=262144 > /etc/sysctl.d/9.conf; sysctl --system
    echo 600 > /proc/sys/net/ipv4/tcp_keepalive_time; sysctl -n net.ipv4.tcp_keepalive_time vm.max_map_count
    f=/sys/kernel/mm/transparent_hugepage/enabled; echo never > $f; cat $f`);
  expect(lines).toEqual([
    ...['1073741824 600', '2147483648', '0', '* Applying /etc/sysctl.d/9.conf ...', '* Applying /etc/sysctl.conf ...'],
    ...['vm.max_map_count = 262144', '600', '262144', 'always madvise [never]'],
  ]);
});

it('a machine lists its mounts and packages, and opens port 2049 once NFS is installed', async () => {
  const lines = await printed(`nc -z swarm-1 2049 || echo closed; grep ' / ' /etc/mtab
    apt-get install -yqq nfs-kernel-server; mkdir /srv/n; echo '/srv/n *(rw)' >> /etc/exports
    ssh swarm-2 'nc -z swarm-1 2049 && mkdir /data && mount swarm-1:/srv/n /data; grep -c /data /proc/mounts; findmnt -no SOURCE /data'
    dpkg -s nfs-kernel-server | grep Status; apt-get remove -qqy nfs-kernel-server; yum list installed 'nfs*' || echo gone
    apt list --installed | grep -c ^docker-ce/
    yum-config-manager --add-repo https://download.docker.com/linux/centos/docker-ce.repo > /dev/null
    grep -c ^baseurl /etc/yum.repos.d/docker-ce.repo`);
  expect(lines).toEqual([
    ...['closed', '/dev/sda1 / ext4 rw,relatime 0 0', '1', 'swarm-1:/srv/n'],
    ...['Status: install ok installed', 'gone', '1', '1'],
  ]);
});

it("su, sudo and runuser switch to the other user's home folder on a machine", async () => {
  const lines = await printed(`useradd -m deployer; show='echo $HOME $PWD'; cd /srv
    su - deployer -c "$show"; sudo -iu deployer sh -c "$show"; sudo -Hu deployer sh -c "$show"
    runuser -u deployer -- sh -c "$show"`);
  expect(lines).toEqual(['/home/deployer', '/home/deployer', '/srv', '/srv'].map((at) => `/home/deployer ${at}`));
});

it("systemctl, hostnamectl, timedatectl, ufw and iptables-save show a machine's settings", async () => {
  const lines = await printed(`ps -o comm= 1; sshd -t; visudo -cq; runc --version | grep -c '^runc version 1'
    systemctl cat docker | grep -c ^ExecStart=; hostnamectl | grep -o 'System: Debian'
    timedatectl set-timezone Asia/Tokyo; timedatectl | grep -o 'Asia.*'
    { ufw default allow routed; ufw allow 4789/udp; ufw enable; } > /dev/null; ufw status verbose | grep Default; ufw show added | tail -1
    iptables -A INPUT -p esp -j ACCEPT; iptables-save > /srv/rules; iptables -F; iptables-restore < /srv/rules
    iptables-save | diff - /srv/rules`);
  expect(lines).toEqual([
    ...['systemd', '1', '1', 'System: Debian', 'Asia/Tokyo (JST, +0900)'],
    ...['Default: deny (incoming), allow (outgoing), allow (routed)', 'ufw allow 4789/udp'],
  ]);
});

it("md5sum refuses a file above 256 MB, and dpkg doesn't list a removed package", async () => {
  const { out, err } =
    await run(`ssh swarm-2 'truncate -s 1G big; md5sum big; echo $?; chmod 600 big; du -m big; rm big'
    apt-get install -qqy htop; apt-get autoremove -qqy 'hto*'; dpkg -s htop > /dev/null; echo $?`);
  expect(out).toBe('1\n1024\tbig\n1\n');
  expect(err).toContain('more than 256 MB');
});

it("apt remove lists the packages that it removes and those that aren't installed", async () => {
  const { out } = await run('apt-get install -qqy htop; apt remove -y runc htop | tail -n +4; apt-get purge -qq runc');
  expect(out).toMatch(
    /^Package 'runc' is not installed, so not removed\n.*REMOVED:\n {2}htop\n.* 1 to remove .*\nRemoving htop \(.*\) \.\.\.\n$/,
  );
});

it("ufw shows a rule's comment, and a provisioner can run groupadd docker before installing Docker", async () => {
  const { out } = await run(`ufw allow from 10.0.0.0/8 to any port 2377 comment 'The managers' > /dev/null
    ufw --force enable > /dev/null; ufw status | grep 2377; ufw show added | tail -1; mkdir group; cd group
    echo 'Vagrant.configure("2") { |c| c.vm.box = "a/b"; c.vm.provision "shell", inline: "groupadd docker && apt-get install -y docker.io" }' > Vagrantfile
    vagrant up > /dev/null; echo $?`);
  expect(out).toMatch(/^2377 +ALLOW +10\S+ +# The managers\nufw allow from .* 2377 comment 'The managers'\n0\n$/);
});
