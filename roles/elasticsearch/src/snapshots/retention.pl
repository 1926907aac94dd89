# Deletes old snapshots.

# A cluster setting that lists the snapshots of backups which failed or are still running. They cannot be restored,
# because the controller has no description of them, so they do not count towards `keep`.
my $UNSTORED = 'cluster.metadata.rolecall_unstored';
my $MAX_UNSTORED = 100;
# A cluster setting with the manifests and holds of each repository, because any node may take the next backup. An older
# copy of the cluster lacks the later manifests, so retention holds the last of those backups.
my $RETENTION = 'cluster.metadata.rolecall_retention';
my $RETENTION_FILES = '/var/lib/rolecall-elasticsearch-retention';
my $DATA_PROGRAM = '/usr/local/sbin/rolecall-data-elasticsearch';

sub unstored { return split /,/, persistent_settings()->{$UNSTORED} // '' }

sub set_unstored {
    my @names = @_[max(0, @_ - $MAX_UNSTORED) .. $#_];
    api('PUT', '/_cluster/settings', { persistent => { $UNSTORED => @names ? join(',', @names) : undef } });
}

sub own_backups { my ($repository, $cluster) = @_; return grep { $_->{owner} eq owner_of($cluster) } list_backups($repository) }

sub delete_snapshots {
    my ($repository, @names) = @_;
    for my $name (@names) {
        my ($status, $text) = send_once('DELETE', "$NODE{here}/_snapshot/" . escaped($repository) . "/$name", undef, $NODE{patience});
        say_line($status == 200 ? "deleted the old snapshot $name" : "warning: cannot delete the old snapshot $name: " . reason_of($text));
    }
}

# Replaces the files in a directory, except for those with which an operator has released a backup.
sub write_retention_files {
    my ($directory, $files) = @_;
    run('install', '-d', '-m', '700', $directory);
    for my $name (files_in($directory)) {
        next if $name =~ /\.released$/ || exists $files->{$name};
        unlink "$directory/$name" or fail("cannot delete $directory/$name: $!");
    }
    for my $name (grep {/^rolecall-[\w.-]+\z/} keys %$files) {
        my $found = read_file("$directory/$name");
        write_file("$directory/$name", $files->{$name}) unless defined $found && $found eq $files->{$name};
    }
    unlink map { /^(.*)\.released$/ ? "$directory/$1.held" : () } files_in($directory);
}

sub files_in {
    opendir my $directory, $_[0] or fail("cannot read $_[0]: $!");
    return grep {/^rolecall-/} readdir $directory;
}

# Returns the snapshots that later ones replace. @snapshots lists the usable ones, oldest first.
sub expired_snapshots {
    my ($backup, $keep, @snapshots) = @_;
    my $repository = $backup->{repository}{name};
    my $directory = "$RETENTION_FILES/" . escaped($repository);
    my $stored = from_json(persistent_settings()->{$RETENTION} // '{}') // fail("the cluster setting $RETENTION is damaged. Remove it");
    my $manifest = $backup->{manifest} =~ s/^note .*\n//gmr;
    write_retention_files("$directory/.manifests", { %{ $stored->{$repository} // {} }, $backup->{snapshot} => $manifest });
    open my $output, '-|', $DATA_PROGRAM, 'expired', $directory, $keep, @snapshots or fail("cannot run $DATA_PROGRAM: $!");
    chomp(my @expired = <$output>);
    close $output or fail("no snapshot was deleted, because $DATA_PROGRAM failed");
    my %exists = set_of(@snapshots);
    my @names = grep { $exists{s/\.\w+$//r} } files_in("$directory/.manifests");
    $stored->{$repository} = { map { $_ => read_file("$directory/.manifests/$_") // '' } @names };
    api('PUT', '/_cluster/settings', { persistent => { $RETENTION => to_json($stored) } });
    return @expired;
}

# Runs once the controller has the backup in `file`. Deletes what is older than the newest `keep` usable backups,
# unless retention holds it.
sub prune {
    my ($options) = @_;
    open my $file, '<', $options->{file} or fail("cannot read $options->{file}: $!");
    # The archive of a local repository has already been pruned.
    return if getc($file) ne '{';
    my $backup = from_json(read_file($options->{file}));
    my ($repository, $current) = ($backup->{repository}{name}, $backup->{snapshot});
    my @unstored = grep { $_ ne $current } unstored();
    set_unstored(@unstored);
    my %is_unstored = set_of(@unstored);
    my @earlier = grep { $_->{name} le $current } own_backups($repository, $backup->{cluster});
    my @usable = map { $_->{name} } grep { $_->{state} eq 'SUCCESS' && !$is_unstored{ $_->{name} } } @earlier;
    my %is_usable = set_of(@usable);
    my %is_expired = set_of(expired_snapshots($backup, $options->{keep}, @usable));
    my $oldest = (reverse @usable)[$options->{keep} - 1] // return;
    delete_snapshots($repository, grep { $is_usable{$_} ? $is_expired{$_} : $_ lt $oldest } map { $_->{name} } @earlier);
}
