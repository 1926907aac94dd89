# usage: elasticsearch-snapshots TASK [OPTIONS]
# OPTIONS is a JSON object. See program.ts.
#   registered, register        checks that the declared repositories are registered; registers and verifies them
#   ready, backup               checks that a backup can be taken; takes it, and writes its description to a file
#   prune                       deletes old snapshots, once the controller has that file
#   restore, drill              restores the backup in a file into this new cluster, and verifies it
#   identify, position, count   describe the data for rolecall-data-elasticsearch
#   has-password, set-password  checks that the cluster accepts the site's password; changes it

my %QUERIES = (
    'registered' => sub { fail("the repository $_ is not registered as declared") for unregistered($_[0]{repositories}) },
    'ready' => sub { check_ready($_[0], cluster_info()) },
    'identify' => sub { say_line(cluster_info()->{uuid}) },
    'position' => sub { say_line(position_of(cluster_info())) },
    'has-password' => \&check_password,
);
my %CHANGES = (
    'register' => sub { my $declared = $_[0]{repositories}; register($_, $declared->{$_}) for unregistered($declared) },
    'count' => \&print_document_count,
    'backup' => \&backup,
    'prune' => \&prune,
    'restore' => sub { restore($_[0], 0) },
    'drill' => sub { restore($_[0], 1) },
    'set-password' => \&change_password,
);

my ($task, $options) = ($ARGV[0] // '', from_json($ARGV[1] // '{}'));
$RETRY_SECONDS = 0 if $QUERIES{$task};
umask 077;
eval {
    my $work = $QUERIES{$task} // $CHANGES{$task};
    $work && $options or fail("usage: elasticsearch-snapshots TASK [OPTIONS]. The comments in $0 list the tasks");
    log_in();
    $work->($options);
    1;
} or do { print STDERR $@; exit 1 };
