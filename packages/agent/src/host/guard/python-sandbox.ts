import { NOT_STARTED, OLD_KERNEL, WRITE_REFUSED } from './messages.ts';

/** The sandbox of sandbox.ts for the RHEL family, where Perl is optional. Must run on Python 3.6. */
export const PYTHON_ENTER = `
import ctypes, errno, os, re, signal, stat, struct, sys
UNSHARE, MOUNT, PTRACE = map(int, sys.argv[1:4])
MOUNT_SETATTR, argv = 442, sys.argv[4:]
NEWNS, BIND, REC, SLAVE, AT_CWD, AT_RECURSIVE, RDONLY = 0x20000, 0x1000, 0x4000, 0x80000, -100, 0x8000, 1
libc = ctypes.CDLL(None, use_errno=True)
def call(*args):
    return libc.syscall(*[ctypes.c_long(arg) if isinstance(arg, int) else arg for arg in args]) >= 0
def leave(message, status):
    print(message, file=sys.stderr, flush=True)
    os._exit(status)
def fail(what):
    leave('${NOT_STARTED}' + what + ': ' + os.strerror(ctypes.get_errno()), 126)
sys.excepthook = lambda kind, error, trace: leave('${NOT_STARTED}' + str(error), 126)
def set_attributes(path, flags, add, clear):
    return call(MOUNT_SETATTR, AT_CWD, path, flags, struct.pack('4Q', add, clear, 0, 0), 32)
def start():
    # Python ignores these signals, and the program would inherit that.
    for number in signal.SIGPIPE, signal.SIGXFSZ:
        signal.signal(number, signal.SIG_DFL)
    libc.execvp(os.fsencode(argv[0]), (ctypes.c_char_p * (len(argv) + 1))(*map(os.fsencode, argv)))
    ctypes.get_errno() == errno.ENOENT or fail(argv[0])
    leave(argv[0] + ': no such program', 127)
directory = os.getcwd()
call(UNSHARE, NEWNS) or fail('cannot create a mount namespace')
call(MOUNT, 0, b'/', 0, REC | SLAVE, 0) or fail('cannot detach the mounts from the host')
call(MOUNT, b'/proc/sys', b'/proc/sys', 0, BIND | REC, 0) or fail('cannot mount /proc/sys')
if not set_attributes(b'/', AT_RECURSIVE, RDONLY, 0):
    fail('${OLD_KERNEL}' if ctypes.get_errno() == errno.ENOSYS else 'cannot make the mounts read-only')
# libselinux reports that SELinux is disabled if its file system is read-only.
for path in b'/proc', b'/sys/fs/selinux':
    set_attributes(path, 0, 0, RDONLY)
os.chdir('/tmp')
call(MOUNT, b'tmpfs', b'/tmp', b'tmpfs', 0, b'size=256m') or fail('cannot mount a private /tmp')
os.mkdir('/tmp/upper')
os.mkdir('/tmp/work')
os.chmod('/tmp/upper', 0o1777)
call(MOUNT, b'overlay', b'/tmp', b'overlay', 0, b'lowerdir=.,upperdir=/tmp/upper,workdir=/tmp/work') or fail('cannot mount a private /tmp')
with open('/proc/net/unix', 'rb') as sockets:
    for name in set(re.findall(b' /tmp/(.+)', sockets.read())):
        if os.path.lexists(name) and stat.S_ISSOCK(os.lstat(name).st_mode):
            call(MOUNT, name, b'/tmp/' + name, 0, BIND, 0)
os.chdir(directory)
`;

/** Follows the program and its children, and stops at the first system call that fails with EROFS. */
export const PYTHON_TRACE = String.raw`
TRACEME, SYSCALL, SETOPTIONS, GET_SYSCALL_INFO, WALL, SYSCALL_STOP, OPTIONS = 0, 24, 0x4200, 0x420e, 0x40000000, 0x85, 0x10001f
def path_in(pid, addresses):
    for address in addresses:
        try:
            with open('/proc/{}/mem'.format(pid), 'rb', 0) as memory:
                match = re.match(b'([ -~]+)\0', os.pread(memory.fileno(), 256, address))
        except (OSError, OverflowError):
            continue
        if match:
            return match.group(1).decode()
    return ''
first = os.fork()
if first == 0:
    call(PTRACE, TRACEME, 0, 0, 0) or fail('cannot trace')
    start()
os.waitpid(first, 0)
call(PTRACE, SETOPTIONS, first, 0, OPTIONS) and call(PTRACE, SYSCALL, first, 0, 0) or sys.exit()
arguments = {}
while True:
    pid, status = os.waitpid(-1, WALL)
    if not os.WIFSTOPPED(status):
        if pid == first:
            break
        continue
    number = os.WSTOPSIG(status)
    if number == SYSCALL_STOP:
        info = ctypes.create_string_buffer(88)
        call(PTRACE, GET_SYSCALL_INFO, pid, 88, info)
        stage, result, *first_two = struct.unpack_from('B23xq2Q', info)
        if stage == 1:
            arguments[pid] = first_two
        if stage == 2 and result == -errno.EROFS:
            # rpm tries to open its database for writing in every query, and works without that.
            if os.readlink('/proc/{}/exe'.format(pid)) != '/usr/bin/rpm':
                leave('\n${WRITE_REFUSED}' + path_in(pid, arguments.get(pid, [])), 0)
    call(PTRACE, SYSCALL, pid, 0, 0 if number in (SYSCALL_STOP, signal.SIGTRAP, signal.SIGSTOP) else number)
`;
