# HTTP client for this node, and helpers for files and messages.
use List::Util qw(first max min sum0);
use POSIX ();

my $CONFIG = '/etc/elasticsearch';
my $WORK = '/var/lib/rolecall-elasticsearch';
# How long a node may fail to respond, in seconds. This outlasts an election. Queries set it to 0.
our $RETRY_SECONDS = 120;
# The credentials as USER:PASSWORD, or undef without security.
our $LOGIN;
$| = 1;
$SIG{$_} = sub { die "interrupted\n" } for qw(INT TERM);
$SIG{PIPE} = 'IGNORE';

sub fail { die "$_[0]\n" }
sub say_line { print "$_[0]\n" }
sub is_true { return ($_[0] // '') eq 'true' }
sub set_of { return map { $_ => 1 } @_ }
sub some_of { return @_ <= 10 ? join(', ', @_) : join(', ', @_[0 .. 9]) . ' and ' . (@_ - 10) . ' more' }
sub run { system(@_) == 0 or fail("@_ failed") }
sub escaped { return $_[0] =~ s/([^\w.~-])/sprintf '%%%02X', ord $1/gaer }

# Returns undef if the file does not exist.
sub read_file {
    open my $file, '<', $_[0] or return $!{ENOENT} ? undef : fail("cannot read $_[0]: $!");
    local $/;
    return scalar <$file>;
}

sub write_file {
    my ($path, $text, $mode, $user, $group) = @_;
    open my $file, '>', "$path.part" or fail("cannot write $path: $!");
    chmod $mode // 0600, $file;
    chown $user, $group, $file if defined $user;
    print {$file} $text and close $file or fail("cannot write $path: $!");
    # The sync of uutils flushes every disk and ignores write errors.
    run(-x '/usr/bin/gnusync' ? 'gnusync' : 'sync', "$path.part");
    rename "$path.part", $path or fail("cannot write $path: $!");
}

my %NODE = (read_file("$CONFIG/member.conf") // fail("$CONFIG/member.conf is missing: apply the site")) =~ /^(\w+)='(.*)'$/gm;

# Returns the HTTP status and the body. The status is 0 if there is no reply. Secrets reach curl only through pipes.
sub send_once {
    my ($method, $url, $body, $seconds) = @_;
    local $^F = 255;
    pipe my $login_out, my $login_in or fail("cannot create a pipe: $!");
    print {$login_in} 'user = "' . ($LOGIN =~ s/([\\"])/\\$1/gr) . "\"\n" if defined $LOGIN;
    close $login_in;
    my @curl = ('curl', '-K', "$CONFIG/client.curl", '-K', '/dev/fd/' . fileno $login_out, '--stderr', '-', '--globoff',
        '--max-time', $seconds // ($RETRY_SECONDS ? 300 : 8), '-w', '\n%{http_code}', '-X', $method, $url);
    my $pid = open(my $reply, '-|') // fail("cannot start curl: $!");
    if ($pid == 0) {
        exec @curl unless defined $body;
        open my $input, '|-', @curl, '-H', 'content-type: application/json', '--data-binary', '@-' or POSIX::_exit(127);
        print {$input} to_json($body);
        POSIX::_exit(close $input ? 0 : 1);
    }
    my $text = do { local $/; <$reply> } // '';
    my $is_complete = close $reply;
    my $status = $text =~ s/\n(\d{3})\z// ? $1 : 0;
    return ($is_complete ? $status + 0 : 0, $text);
}

# Returns the reasons in an error reply, from the outermost to the cause.
sub reason_of {
    my ($text) = @_;
    my $reply = from_json($text);
    my @reasons;
    for (my $error = ref $reply eq 'HASH' && $reply->{error}; ref $error eq 'HASH'; $error = $error->{caused_by}) {
        push @reasons, $error->{reason} // $error->{type};
    }
    return substr(@reasons ? join(': ', @reasons) : $text =~ s/\s+/ /gr, 0, 1500);
}

# Like send_once, but waits while the cluster is unavailable. A request that changes something is repeated only if the
# server has rejected it.
sub request {
    my ($method, $path, $body) = @_;
    my $start = time;
    while (1) {
        my ($status, $text) = send_once($method, "$NODE{here}$path", $body);
        my $is_busy = $text =~ /concurrent_snapshot_execution|repository_conflict|repository that is currently used/ && $status >= 400;
        my $is_transient = $is_busy || $status == 503 || $status == 429 || ($status == 0 && $method eq 'GET');
        my $limit = $is_busy && $RETRY_SECONDS ? $NODE{patience} : $RETRY_SECONDS;
        return ($status, $text) if !$is_transient || time - $start >= $limit;
        sleep 2;
    }
}

# Returns the parsed reply, and fails unless the request succeeded.
sub api {
    my ($method, $path, $body) = @_;
    my ($status, $text) = request($method, $path, $body);
    my $reply = $status == 200 ? from_json($text) : undef;
    my $what = "$method " . ($path =~ s/\?.*//r);
    ref $reply or fail("$what failed on $NODE{name}" . ($status ? " with status $status: " : ': ') . reason_of($text));
    fail("the cluster did not acknowledge $what") if ref $reply eq 'HASH' && ($reply->{acknowledged} // '') eq 'false';
    return $reply;
}

# Polls until $is_done returns true. Fails if the result of $progress stays the same for the site's `recovery`.
sub wait_for {
    my ($what, $is_done, $progress) = @_;
    my ($last, $since, $round) = ('', time, 0);
    until ($is_done->()) {
        if (++$round % 15 == 0) {
            my $now = $progress->();
            ($last, $since) = ($now, time) if $now ne $last;
            say_line("waiting for $what: $now") if $since == time;
            time - $since < $NODE{patience} or fail("$what made no progress for $NODE{patience} s: $now");
        }
        sleep($round < 15 ? 1 : 2);
    }
}
