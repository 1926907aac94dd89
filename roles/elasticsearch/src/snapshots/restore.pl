# Restores a backup into a new cluster. The repository is only ever registered read-only.

# Indexes that make the server send alerts or run scheduled jobs, which a drill must not do.
my $ACTIVE_INDEX = qr/^\.(watches|triggered_watches|opendistro-(alerting|ism)-config)/;
# Settings that refer to the nodes of one cluster.
my $NODE_SETTING = qr/^(discovery\.zen\.minimum_master_nodes|cluster\.metadata\.rolecall_\w+|cluster\.routing\.allocation\.(enable|(include|exclude|require)\._\w+))$/;

# Returns the description of a backup, and the repository that has its snapshot.
sub open_backup {
    my ($options) = @_;
    my ($file, $declared) = @$options{qw(file repositories)};
    open my $input, '<', $file or fail("cannot read $file: $!");
    read $input, my $start, 12;
    my $is_archive = $start eq "backup.json\0";
    run('tar', '-xf', $file, '-C', $WORK, '--occurrence', 'backup.json') if $is_archive;
    my $backup = $is_archive || $start =~ /^\{/ ? from_json(read_file($is_archive ? "$WORK/backup.json" : $file)) : undef;
    ref $backup eq 'HASH' && ($backup->{format} // '') eq $FORMAT
        or fail('the artifact in --from is not a backup of this role. Its name should end in .snapshot');
    my $same_name = $declared->{ $backup->{repository}{name} };
    return ($backup, $same_name && !$same_name->{local} ? $same_name : $backup->{repository}) unless $is_archive;
    my $local = (first {defined} map { $_->{local} } values %$declared)
        // fail("this backup is from a local repository. Restore it on one node, with a repository of the type 'local' in the site");
    my $folder = "$local/restoring";
    run('rm', '-rf', $folder);
    run('install', '-d', $folder);
    run('tar', '-xf', $file, '-C', $folder, '--no-same-owner', '--strip-components=1', 'repository');
    run('chmod', '-R', 'a+rX', $folder);
    return ($backup, { type => 'fs', settings => { location => $folder }, unpacked => $folder });
}

sub check_snapshot {
    my ($backup, $repository) = @_;
    my $where = $repository->{settings}{location} // $repository->{settings}{bucket} // $backup->{repository}{name};
    grep { $_->{name} eq $backup->{snapshot} } list_backups($READER)
        or fail("$where has no snapshot $backup->{snapshot}. It was deleted, or $NODE{name} does not see the storage that the backup was written to");
    read_snapshot($READER, $backup->{snapshot})->{uuid} eq $backup->{uuid}
        or fail("the snapshot $backup->{snapshot} in $where was replaced after the backup");
}

# Counts what an earlier attempt has restored as available.
sub check_space {
    my ($backup) = @_;
    my $needed = $backup->{bytes} // return say_line('warning: the backup does not record its size, so the free space was not checked');
    my $nodes = api('GET', '/_cat/allocation?format=json&bytes=b&h=disk.avail,disk.indices');
    my @sizes = map { defined $_->{'disk.avail'} ? $_->{'disk.avail'} + ($_->{'disk.indices'} // 0) : () } @$nodes
        or return say_line('warning: the nodes do not report their free space, so it was not checked');
    sum0(@sizes) >= $needed
        or fail(sprintf 'the backup needs %.0f MiB without replicas, but the data nodes have %.0f MiB. Add space, and repeat this command', $needed / 2**20, sum0(@sizes) / 2**20);
}

# Makes room for the indexes. Only those that a server or its tools create for themselves are deleted.
sub clear_conflicts {
    my ($indexes, @names) = @_;
    my ($found, $streams) = (list_indexes(), list_streams());
    my %stream_names = set_of(map { $indexes->{$_}{stream} // () } @names);
    my @streams = grep { $streams->{$_} } sort keys %stream_names;
    my @plain = grep { $found->{$_} && !$indexes->{$_}{stream} && !$indexes->{$_}{system} } @names;
    my @foreign = grep { !/^(\.|(ilm|slm)-history-\d)/ } @streams, @plain;
    fail('the new cluster already has ' . some_of(@foreign) . ', which a restore never overwrites. Stop the clients that write there, save and delete these indexes, and repeat this command')
        if @foreign;
    say_line("replacing $_, which the new cluster had created") for @streams, @plain;
    api('DELETE', '/_data_stream/' . escaped($_)) for @streams;
    api('DELETE', '/' . escaped($_)) for @plain;
}

sub start_restore {
    my ($backup, $body) = @_;
    api('POST', "/_snapshot/$READER/$backup->{snapshot}/_restore?master_timeout=4m", $body);
}

# Restores the indexes that an earlier attempt has not. Their IDs tell them apart from indexes that clients created.
sub restore_indexes {
    my ($backup, $indexes, $is_drill) = @_;
    my $record = "$WORK/restored-" . escaped($backup->{uuid});
    my ($restored, $found) = (from_json(read_file($record) // '{}'), list_indexes());
    my @names = grep { !$found->{$_} || $found->{$_}{uuid} ne ($restored->{$_} // '') } sort keys %$indexes or return;
    clear_conflicts($indexes, @names);
    my %wanted = set_of(@names);
    my %targets = set_of(map { $indexes->{$_}{stream} // $_ } grep { !$indexes->{$_}{system} } @names);
    my @features = grep { grep { $wanted{$_} } @{ $backup->{features}{$_} } } sort keys %{ $backup->{features} };
    my @pinned = map { "index.routing.allocation.$_." . ($is_drill ? '*' : '_*') } qw(require exclude);
    push @pinned, map {"index.routing.allocation.include.$_"} $is_drill ? '*' : qw(_name _id _ip _host* _publish_ip);
    start_restore($backup, {
        indices => %targets ? [sort keys %targets] : ['-*'],
        include_global_state => \'false',
        @features ? (feature_states => \@features) : (),
        ignore_index_settings => [@pinned, $is_drill ? qw(index.routing.allocation.total_shards_per_node index.lifecycle.name) : ()],
        $is_drill ? (index_settings => { 'index.number_of_replicas' => 0 }) : (),
    });
    $found = list_indexes();
    write_file($record, to_json({ %$restored, map { $_ => $found->{$_}{uuid} } grep { $found->{$_} } @names }));
}

sub wait_for_primaries {
    my ($indexes) = @_;
    my $stuck = 0;
    my $is_done = sub {
        my $table = api('GET', '/_cluster/state/routing_table')->{routing_table}{indices};
        my @waiting = grep { is_true($_->{primary}) && $_->{state} !~ /STARTED|RELOCATING/ }
            map {@$_} map { values %{ $table->{$_}{shards} // {} } } sort keys %$indexes or return 1;
        my $is_moving = grep { $_->{state} eq 'INITIALIZING' || ($_->{unassigned_info}{allocation_status} // '') =~ /throttled|fetching/ } @waiting;
        $stuck = $is_moving ? 0 : $stuck + 1;
        return 0 if $stuck < 15;
        my %failed = set_of(map { $_->{index} } @waiting);
        fail('cannot restore ' . some_of(sort keys %failed) . ': ' . why_unassigned($waiting[0]) . '. Fix the cause, delete these indexes, and repeat this command');
    };
    wait_for('the restore', $is_done, sub {
        my $active = api('GET', '/_cat/recovery?format=json&active_only=true&bytes=b&h=bytes_recovered');
        return api('GET', '/_cluster/health')->{active_shards} . ' shards ready, ' . sum0(map { $_->{bytes_recovered} } @$active) . ' bytes in transit';
    });
}

sub why_unassigned {
    my ($shard) = @_;
    return substr $shard->{unassigned_info}{details} =~ s/\n\s+at .*//gr =~ s/\s+/ /gr, 0, 1000 if $shard->{unassigned_info}{failed_attempts};
    my $reply = api('POST', '/_cluster/allocation/explain', { index => $shard->{index}, shard => \$shard->{shard}, primary => \'true' });
    my %reasons = set_of(map { $_->{explanation} } map { @{ $_->{deciders} // [] } } @{ $reply->{node_allocation_decisions} // [] });
    return some_of(sort keys %reasons) || $reply->{allocate_explanation} // 'no node accepts the shards';
}

# Returns why the templates and settings cannot be restored on these hosts, or undef.
sub global_state_obstacle {
    my ($backup, $is_drill) = @_;
    my $quorum = $backup->{settings}{'discovery.zen.minimum_master_nodes'} // 0;
    my $masters = grep { $_->{'node.role'} =~ /m/ } @{ api('GET', '/_cat/nodes?format=json&h=node.role') };
    return "its settings require $quorum master-eligible nodes" if $quorum > $masters && $backup->{cluster}{version} =~ /^6\./;
    return $is_drill && @{ $backup->{connections} } ? 'its settings connect to other systems' : undef;
}

# Runs after the indexes have been counted, because lifecycle policies may start to delete them.
sub restore_global_state {
    my ($backup) = @_;
    my $own = persistent_settings();
    start_restore($backup, { indices => ['-*'], include_global_state => \'true', %{ $backup->{features} } ? (feature_states => ['none']) : () });
    my $now = persistent_settings();
    my @stale = grep { $_ =~ $NODE_SETTING && to_json($own->{$_}) ne to_json($now->{$_}) } sort keys %{ { %$own, %$now } };
    say_line("not restoring the setting $_, which refers to the previous nodes") for grep { defined $now->{$_} } @stale;
    api('PUT', '/_cluster/settings', { persistent => { map { $_ => $own->{$_} } @stale } }) if @stale;
    verify_definitions($backup);
}

# Returns the summary.
sub restore_snapshot {
    my ($backup, $is_drill) = @_;
    my $obstacle = global_state_obstacle($backup, $is_drill);
    fail("cannot restore the backup on these hosts, because $obstacle") if $obstacle && !$is_drill;
    my %indexes = %{ $backup->{indexes} };
    my @active = $is_drill ? grep { $_ =~ $ACTIVE_INDEX } sort keys %indexes : ();
    delete @indexes{@active};
    my $shard_limit = $is_drill ? 1_000_000 : $backup->{settings}{'cluster.max_shards_per_node'};
    api('PUT', '/_cluster/settings', { persistent => { 'cluster.max_shards_per_node' => $shard_limit } }) if $shard_limit;
    restore_indexes($backup, \%indexes, $is_drill);
    my $summary = eval { wait_for_primaries(\%indexes); verify_indexes(\%indexes, cluster_info()) };
    my $error = $summary ? '' : $@;
    # Also after a failure, because the role's other scripts need the site's password.
    eval { reinstate_password(); 1 } or $error .= $@ if grep {/^\.security/} keys %indexes;
    die $error if $error;
    # The server opens every index that it restores.
    api('POST', '/' . escaped($_) . '/_close') for grep { $indexes{$_}{closed} } sort keys %indexes;
    restore_global_state($backup) unless $obstacle;
    my @omitted = @{ $backup->{omitted} };
    return join '; ', $summary,
        $obstacle ? "templates and settings not tested, because $obstacle" : @{ $backup->{definitions} } . ' templates, pipelines and scripts',
        @active ? 'not tested: ' . some_of(@active) : (), @omitted ? 'closed, and not in the backup: ' . some_of(@omitted) : ();
}

sub restore {
    my ($options, $is_drill) = @_;
    my ($backup, $repository) = open_backup($options);
    my ($saved, $cluster) = ($backup->{cluster}, cluster_info());
    $saved->{product} eq $cluster->{product} or fail("the backup is from $saved->{product}, but the site runs $cluster->{product}");
    $saved->{uuid} ne $cluster->{uuid} or fail("$NODE{name} belongs to the cluster that was backed up, and a restore needs a new one");
    check_space($backup);
    my $summary;
    as_temporary_user(sub {
        ($summary) = with_reader($repository, sub {
            check_snapshot($backup, $repository);
            return restore_snapshot($backup, $is_drill);
        });
    });
    run('rm', '-rf', $repository->{unpacked}) if $repository->{unpacked};
    say_line($summary);
}
