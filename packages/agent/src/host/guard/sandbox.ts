import { isRhel, systemPython } from '../family.ts';
import { NOT_STARTED, OLD_KERNEL, WRITE_REFUSED } from './messages.ts';
import { PYTHON_ENTER, PYTHON_TRACE } from './python-sandbox.ts';

export { NOT_STARTED, OLD_KERNEL, WRITE_REFUSED };

/** The numbers of unshare(2), mount(2) and ptrace(2), which differ between architectures. */
const SYSTEM_CALLS: Readonly<Record<string, readonly string[]>> = {
  x64: ['272', '165', '101'],
  arm64: ['97', '40', '117'],
};

/**
 * Enters a mount namespace in which every mount is read-only, except /proc outside /proc/sys (the JVM and PAM write to
 * /proc/self) and an overlay on /tmp. The overlay keeps the host's files in /tmp visible, because guards test for them.
 *
 * This is Perl because Node cannot make these system calls, and mount(8) before util-linux 2.39 cannot change a whole
 * tree of mounts. Debian and Ubuntu always have perl-base.
 */
const ENTER = String.raw`
my ($unshare, $mount, $ptrace, $mount_setattr) = ((map { 0 + $_ } splice @ARGV, 0, 3), 442);
my ($NEWNS, $BIND, $REC, $SLAVE, $AT_CWD, $AT_RECURSIVE, $RDONLY, $ENOENT) = (0x20000, 0x1000, 0x4000, 0x80000, -100, 0x8000, 1, 2);
my $ENOSYS = 38;
sub fail { print STDERR "${NOT_STARTED}$_[0]: $!\n"; exit 126 }
sub mount { my @args = @_; syscall($mount, @args) == 0 }
sub set_attributes {
  my ($path, $flags, $set, $clear) = @_;
  my $attributes = pack 'Q4', $set, $clear, 0, 0;
  syscall($mount_setattr, $AT_CWD, $path, $flags, $attributes, length $attributes) == 0;
}
sub start {
  exec { $ARGV[0] } @ARGV;
  $! == $ENOENT or fail $ARGV[0];
  print STDERR "$ARGV[0]: no such program\n";
  exit 127;
}
my $directory = readlink '/proc/self/cwd';
syscall($unshare, $NEWNS) == 0 or fail 'cannot create a mount namespace';
mount(0, '/', 0, $REC | $SLAVE, 0) or fail 'cannot detach the mounts from the host';
mount('/proc/sys', '/proc/sys', 0, $BIND | $REC, 0) or fail 'cannot mount /proc/sys';
set_attributes('/', $AT_RECURSIVE, $RDONLY, 0) or fail($! == $ENOSYS ? '${OLD_KERNEL}' : 'cannot make the mounts read-only');
set_attributes('/proc', 0, 0, $RDONLY);
# From here on, the working directory is the only way to the host's /tmp.
chdir '/tmp' and mount('tmpfs', '/tmp', 'tmpfs', 0, 'size=256m') and mkdir '/tmp/upper' and mkdir '/tmp/work'
  and chmod 01777, '/tmp/upper' and mount('overlay', '/tmp', 'overlay', 0, 'lowerdir=.,upperdir=/tmp/upper,workdir=/tmp/work')
  or fail 'cannot mount a private /tmp';
# An overlay does not pass connections on to sockets, such as /tmp/mysql.sock.
if (open my $sockets, '<', '/proc/net/unix') {
  my %names = map { m{ /tmp/(.+)$} ? ($1, 1) : () } <$sockets>;
  mount($_, "/tmp/$_", 0, $BIND, 0) for grep { lstat and -S _ } keys %names;
}
chdir $directory or fail "cannot enter $directory";
`;

/**
 * Follows the program and its children, and stops at the first system call that fails with EROFS. The offsets are those
 * of struct ptrace_syscall_info, which is the same on all architectures.
 */
const TRACE = String.raw`
my ($TRACEME, $SYSCALL, $SETOPTIONS, $GET_SYSCALL_INFO, $WALL, $EROFS) = (0, 24, 0x4200, 0x420e, 0x40000000, 30);
my ($SIGTRAP, $SIGSTOP, $SYSCALL_STOP) = (5, 19, 0x85);
# TRACESYSGOOD, TRACEFORK, TRACEVFORK, TRACECLONE, TRACEEXEC and EXITKILL
my $OPTIONS = 0x10001f;
sub path_in {
  my ($pid, @addresses) = @_;
  open my $memory, '<', "/proc/$pid/mem" or return '';
  for (@addresses) { my $bytes; return $1 if sysseek $memory, $_, 0 and sysread $memory, $bytes, 256 and $bytes =~ /^([ -~]+)\0/ }
  '';
}
my $first = fork // fail 'cannot fork';
if ($first == 0) { syscall($ptrace, $TRACEME, 0, 0, 0) == 0 or fail 'cannot trace'; start }
waitpid $first, 0;
syscall($ptrace, $SETOPTIONS, $first, 0, $OPTIONS) == 0 and syscall($ptrace, $SYSCALL, $first, 0, 0) == 0 or exit;
my %arguments;
while ((my $pid = waitpid -1, $WALL) > 0) {
  my $status = ${'$'}{^CHILD_ERROR_NATIVE};
  if (($status & 0xff) != 0x7f) { $pid == $first ? last : next }
  my $signal = $status >> 8 & 0xff;
  if ($signal == $SYSCALL_STOP) {
    my $info = "\0" x 88;
    syscall($ptrace, $GET_SYSCALL_INFO, $pid, length $info, $info);
    my ($stage, $result, @first_two) = unpack 'C x23 q Q2', $info;
    $arguments{$pid} = \@first_two if $stage == 1;
    if ($stage == 2 and $result == -$EROFS) {
      my $path = path_in $pid, @{ $arguments{$pid} };
      # apt's tools try to refresh this cache on every call, and work without it.
      $path =~ m{^/var/cache/apt/} or print STDERR "\n${WRITE_REFUSED}$path\n" and last;
    }
  }
  syscall($ptrace, $SYSCALL, $pid, 0, grep({ $signal == $_ } $SYSCALL_STOP, $SIGTRAP, $SIGSTOP) ? 0 : $signal);
}
`;

const interpret = (perl: string, python: string): readonly string[] => {
  const numbers = SYSTEM_CALLS[process.arch];
  if (numbers === undefined) throw new Error(`Read-only guards are not supported on ${process.arch}`);
  if (isRhel()) return [systemPython(), '-I', '-S', '-c', python, ...numbers];
  return ['/usr/bin/perl', '-e', perl, '--', ...numbers];
};

/** Returns an argv prefix that runs a program on a read-only file system. */
export const readOnlyPrefix = (): readonly string[] => interpret(`${ENTER}start;`, `${PYTHON_ENTER}start()`);

/** Like {@link readOnlyPrefix}, but reports the first refused write instead of the program's exit status. */
export const tracingPrefix = (): readonly string[] => interpret(`${ENTER}${TRACE}`, `${PYTHON_ENTER}${PYTHON_TRACE}`);
