import { expect, it } from 'vitest';
import { scriptFolder } from '../../../program/sh/testing/run';

const { run } = scriptFolder();

it('a volume with o=bind shows the host directory, and fails to mount if the directory is missing', async () => {
  const { out } = await run(`mkdir data; echo one > data/a; docker pull -q alpine > /dev/null
    docker volume create -o type=none -o o=bind -o device=$PWD/data bound > /dev/null
    docker run --rm -v bound:/d alpine sh -c 'cat /d/a; echo two > /d/b'; cat data/b
    docker volume create -o type=none -o o=bind -o device=/srv/none lacking > /dev/null
    docker run --rm -v lacking:/d alpine true 2>&1 | grep -o 'failed to mount local volume: mount /srv/none'`);
  expect(out).toBe('one\ntwo\nfailed to mount local volume: mount /srv/none\n');
});

it("docker create fails if an o=bind volume's directory is missing; a service scales if one node has it", async () => {
  const { out } = await run(
    `docker pull -q nginx > /dev/null
    m=dst=/usr/share/nginx/html,volume-opt=type=none,volume-opt=o=bind,volume-opt=device=/srv/site,src=site
    docker create --mount $m nginx 2>&1 | grep -o 'failed to populate volume: error while mounting'
    docker create --mount $m,volume-nocopy nginx | wc -l; mkdir /srv/site
    docker service create -d --name web --mount $m --replicas 4 nginx > /dev/null; sleep 3
    docker service ps web --format '{{.CurrentState}}' | grep -om1 -e Rejected -e Failed
    docker service scale web=2 > /dev/null; echo $?`,
    '--nodes',
    '4',
  );
  expect(out).toBe('failed to populate volume: error while mounting\n1\nRejected\n0\n');
});

it('tasks on all nodes share a directory through an NFS volume that one node exports', async () => {
  const { out } =
    await run(`sudo mkdir -p /srv/share; sudo exportfs -ra && sudo systemctl restart nfs-kernel-server || exit
    docker service create -q --mode global --hostname '{{.Node.Hostname}}' \\
      --mount 'dst=/d,volume-opt=type=nfs,volume-opt=device=:/srv/share,volume-opt=o=addr=192.168.99.101,src=share' \\
      alpine sh -c 'touch /d/$HOSTNAME; sleep 999' > /dev/null; ls /srv/share`);
  expect(out).toBe('swarm-1\nswarm-2\nswarm-3\n');
});

it('machines that mount an NFS export share its files with each other and with their tasks', async () => {
  const { out, err } = await run(`mkdir -p /srv/share /mnt/s; echo one > /srv/share/a
    echo '/srv/share *(rw,sync)' >> /etc/exports; exportfs -av; mount localhost:/srv/share /mnt/s
    ssh swarm-2 'showmount -e swarm-1; mkdir /mnt/s; mount -t nfs -o rw swarm-1:/srv/share /mnt/s; cat /mnt/s/a; echo two > /mnt/s/b'
    cat /srv/share/b; rm /srv/share/a
    ssh swarm-3 'mkdir /mnt/s; echo "swarm-1:/srv/share /mnt/s nfs defaults 0 0" >> /etc/fstab; systemctl restart remote-fs.target; df | grep -c :/srv'
    docker service create -q --mode global --hostname '{{.Node.Hostname}}' --mount type=bind,src=/mnt/s,dst=/d \\
      alpine sh -c 'touch /d/$HOSTNAME; sleep 999' > /dev/null
    ssh swarm-2 'echo $(ls /mnt/s); umount /mnt/s; ls /mnt/s; mount swarm-1:/none /mnt/s; echo $?'; echo $(ls /mnt/s)`);
  const all = 'b swarm-1 swarm-2 swarm-3';
  expect(out).toBe(`exporting *:/srv/share\nExport list for swarm-1:\n/srv/share *\none\ntwo\n1\n${all}\n32\n${all}\n`);
  expect(err).toContain('mounting swarm-1:/none failed, reason given by server: No such file or directory');
});

it("an NFS share can be mounted over a volume, and two machines can mount each other's directories", async () => {
  const { out } =
    await run(`V=/var/lib/docker/volumes/vol/_data; docker volume create vol; ln -s $V /data; echo one > /data/a
    ssh swarm-2 "docker volume create vol; mount swarm-1:$V $V; docker run -q --rm -v vol:/d alpine cat /d/a; mount swarm-1:/mnt /mnt"
    mount swarm-2:/mnt /mnt; ls /mnt; echo done`);
  expect(out).toBe('vol\nvol\none\ndone\n');
});

it('bind mounts follow symlinks made on the host, and the host sees symlinks made by containers', async () => {
  const { out } = await run(`show() { docker run -q --rm -v $1:/x alpine cat /x/$2; }
    mkdir -p /links-of-test/v{1,2} site; cd /links-of-test; echo one > v1/f; echo two > v2/f; cd - > /dev/null; echo mine > site/f; at=/links-of-test
    ln -s $at/v1 $at/now; show $at/now f; ln -sfn v2 $at/now; show $at now/f; rm $at/now; show $at v2/f
    ln -s $PWD/site $at/site; show $at/site f; cat $at/site/f; ln -s $at/v1 system; show $PWD/system f
    docker run --rm -v $at:/x alpine ln -s v2 /x/made; readlink $at/made
    ln -sf /usr/share/zoneinfo/Asia/Tokyo /etc/localtime; docker run --mount type=bind,src=/etc/localtime,dst=/x alpine echo zone
    ssh swarm-2 'mkdir /srv/a; echo far > /srv/a/f; ln -s a /srv/b; docker run -q -v /srv/b:/x alpine cat /x/f'`);
  expect(out).toBe('one\ntwo\ntwo\nmine\nmine\none\nv2\nzone\nfar\n');
});

it('the path of an NFSv4 volume is relative to the export with fsid=0', async () => {
  const { out } = await run(`mkdir -p /srv/all/part; touch /srv/all/part/a; echo '/srv/all *(rw,fsid=0)' > /etc/exports
    for path in / /part; do
      docker run -q --rm --mount dst=/d,volume-opt=type=nfs4,volume-opt=device=:$path,volume-opt=o=addr=192.168.99.101 alpine ls /d
    done`);
  expect(out).toBe('part\na\n');
});

it("a file on an NFS share under a home directory isn't affected by a local file with the same path", async () => {
  const { out } = await run(`ssh swarm-3 'mkdir -p /srv/n; echo "/srv/n *(rw)" >> /etc/exports; exportfs -a'
    mkdir same; echo v1 > same/conf; scp -q same/conf swarm-3:/srv/n/
    ssh swarm-2 'mkdir -p same; mount swarm-3:/srv/n ~/same; cat same/conf'; ssh swarm-2 true
    echo v2 > same/conf; ssh swarm-2 cat same/conf`);
  expect(out).toBe('v1\nv1\n');
});
