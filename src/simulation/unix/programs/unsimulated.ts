/** The unsimulated BusyBox programs in the BusyBox and Alpine images. */
const ofBusybox = `
  acpid add-shell adjtimex arping blkdiscard blkid blockdev brctl bunzip2 bzcat bzip2 cal chattr chvt cpio cryptpw
  dc deallocvt depmod dnsdomainname dumpkmap eject ether-wake factor fallocate fatattr fbset fbsplash fdflush fdisk findfs
  fsck fstrim fsync fuser getopt getty halt hd hostid hwclock ifdown ifenslave ifup init inotifyd insmod iostat ipaddr ipcalc
  ipcrm ipcs iplink ipneigh iproute iprule iptunnel kbd_mode killall5 klogd last link linux32 linux64 loadfont loadkmap login
  logread losetup lsattr lsmod lsof lsusb lzcat lzma lzop lzopcat makemime mdev mesg microcom mkdosfs mkfs.vfat mknod mkpasswd
  mkswap modinfo modprobe mpstat nameif nbd-client nmeter nologin ntpd openvt partprobe passwd pipe_progress pivot_root
  pmap poweroff pscan pstree pwdx rdate readahead reboot reformime remove-shell renice rfkill rmmod sendmail setconsole
  setfont setkeycodes setlogcons setserial sha3sum showkey slattach sum swapoff swapon switch_root syslogd traceroute6
  ttysize tunctl udhcpc udhcpc6 unlzma unlzop unxz unzip uudecode uuencode vconfig vi vlock volname watchdog whois xzcat
  zcip`;

/** The unsimulated programs in Debian's smallest image. */
const ofDebian = `
  agetty apt-cache apt-config apt-key apt-mark b2sum basenc blkdiscard blkid blockdev chage chattr chcon chfn chmem choom
  chpasswd chrt chsh csplit debconf debconf-set-selections diff3 dir dircolors dnsdomainname domainname dpkg-deb
  dpkg-reconfigure expiry factor faillock fallocate findfs findmnt fmt fsck fsfreeze fstrim getconf getopt gpasswd gpgv hostid
  hwclock ipcmk ipcrm ipcs ischroot killall5 last lastb ldd link linux32 linux64 locale localedef login logname losetup lsblk
  lscpu lsipc lslocks lslogins lsmem lsns mawk mcookie mesg mkfs mknod mkswap namei newgrp newusers nisdomainname nologin nsenter
  numfmt partx passwd pathchk pinky pivot_root pr prlimit ptx renice rename.ul resizepart runcon savelog script
  sdiff service setarch setterm sha224sum sha384sum start-stop-daemon sulogin sum swapoff swapon switch_root taskset tempfile tic
  tsort tzselect update-alternatives update-passwd users utmpdump vdir wall wdctl whereis wipefs zdump`;

/** The programs that keep running until they are stopped. */
export const daemons: ReadonlySet<string> = new Set(['crond', 'inotifyd', 'klogd', 'ntpd', 'syslogd', 'watchdog']);

const namesIn = (text: string): readonly string[] => text.trim().split(/\s+/);

/**
 * The programs that each base image has but that aren't simulated. They do nothing, and as a container's first process
 * they keep running.
 */
export const unsimulated = { busybox: namesIn(ofBusybox), alpine: namesIn(ofBusybox), debian: namesIn(ofDebian) };
