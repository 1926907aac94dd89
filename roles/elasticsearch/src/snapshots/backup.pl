# Takes a snapshot, and describes it so that a restore can be verified.

my $FORMAT = 'rolecall-elasticsearch-1';
my $GUARD = '/usr/local/sbin/rolecall-guard-elasticsearch';

sub local_directory { return ($_[0]{repositories}{ $_[1] } // {})->{local} }
sub closed_in { my ($indexes) = @_; return grep { $indexes->{$_}{closed} } sort keys %$indexes }

sub saves_closed { return $_[0]{version} !~ /^(6|7\.[01])\./ }

sub check_closed {
    my ($options, @unsaved) = @_;
    fail('the server cannot save these closed indexes: ' . some_of(@unsaved) . '. Open them, or leave them out with --with closed=skip')
        if @unsaved && !is_true($options->{skipClosed});
}

# Checks everything that can be checked without a change. Returns the name of the repository.
sub check_ready {
    my ($options, $cluster) = @_;
    my $name = choose_repository($options);
    api('GET', '/_cluster/health')->{status} ne 'red'
        or fail('the cluster is red, so a snapshot would lack shards. Bring back the missing nodes, or delete the lost indexes');
    check_closed($options, closed_in(list_indexes())) unless saves_closed($cluster);
    check_owner($name, $cluster, $options, list_backups($name)) unless local_directory($options, $name);
    return $name;
}

sub survey {
    my ($cluster) = @_;
    my $indexes = list_indexes();
    $indexes->{$_}{measured} = measure($_, $cluster) for grep { !$indexes->{$_}{closed} } sort keys %$indexes;
    return { indexes => $indexes, streams => list_streams(), definitions => [list_definitions()] };
}

# Fails unless the snapshot is complete.
sub read_snapshot {
    my ($repository, $name) = @_;
    my $info = api('GET', '/_snapshot/' . escaped($repository) . '/' . escaped($name))->{snapshots}[0];
    my @failures = map {"$_->{index}\[$_->{shard_id}]: $_->{reason}"} @{ $info->{failures} // [] };
    my $shards = $info->{shards};
    return $info if $info->{state} eq 'SUCCESS' && !@failures && $shards->{failed} == 0 && $shards->{successful} == $shards->{total};
    fail("the snapshot $name has the state $info->{state}, and cannot be used as a backup. " . some_of($info->{reason} // (), @failures));
}

sub take_snapshot {
    my ($repository, $name, $cluster, $options) = @_;
    my $path = '/_snapshot/' . escaped($repository) . "/$name";
    my $kinds = $cluster->{version} =~ /^(6|7\.[0-6])\./ ? 'open' : 'open,hidden';
    $kinds .= ',closed' if saves_closed($cluster) && !is_true($options->{skipClosed});
    api('PUT', "$path?master_timeout=4m", { indices => '*', expand_wildcards => $kinds, include_global_state => \'true', partial => \'false' });
    wait_for(
        "the snapshot $name",
        sub { api('GET', "$path?filter_path=snapshots.state")->{snapshots}[0]{state} ne 'IN_PROGRESS' },
        sub {
            my $status = api('GET', "$path/_status?filter_path=snapshots.shards_stats,snapshots.stats")->{snapshots}[0];
            my $bytes = $status->{stats}{processed}{size_in_bytes} // $status->{stats}{incremental}{size_in_bytes} // 0;
            return "$status->{shards_stats}{done} of $status->{shards_stats}{total} shards, $bytes bytes";
        });
}

sub in_both { my %first = set_of(@{ $_[0] }); return [grep { $first{$_} } @{ $_[1] }] }

# An index without `min` and `max` could not be counted.
sub describe_index {
    my ($before, $after) = @_;
    return {} unless $after && (!$before || $before->{uuid} eq $after->{uuid});
    my $start = $before ? $before->{measured} : { documents => 0, applied => 0 };
    my %index = (aliases => in_both($before ? $before->{aliases} : [], $after->{aliases}));
    $index{closed} = 'true' if $after->{closed};
    return \%index unless $start && $after->{measured};
    @index{qw(min max)} = count_range($start, $after->{measured});
    return { %index, applied => $start->{applied}, begun => $after->{measured}{begun} };
}

sub describe_contents {
    my ($info, $before, $after) = @_;
    my ($old, $new) = ($before->{indexes}, $after->{indexes});
    my %indexes = map { $_ => describe_index($old->{$_}, $new->{$_}) } @{ $info->{indices} };
    my @missing = grep { !$indexes{$_} && !$old->{$_}{closed} && $new->{$_} && $new->{$_}{uuid} eq $old->{$_}{uuid} } sort keys %$old;
    fail("the snapshot $info->{snapshot} lacks these indexes: " . some_of(@missing)) if @missing;
    my %streams = (%{ $before->{streams} }, %{ $after->{streams} });
    my @saved = grep { $streams{$_} } @{ $info->{data_streams} // [] };
    # If the server has feature states, system indexes and streams can only be restored through them.
    if ($info->{feature_states}) {
        my @system = ((map { @{ $_->{indices} } } @{ $info->{feature_states} }), (grep { $new->{$_} && $new->{$_}{system} } keys %indexes),
            map { @{ $streams{$_}{indexes} } } grep { $streams{$_}{system} } @saved);
        $indexes{$_}{system} = 'true' for grep { $indexes{$_} } @system;
        @saved = grep { !$streams{$_}{system} } @saved;
    }
    for my $stream (@saved) { $indexes{$_}{stream} = $stream for grep { $indexes{$_} } @{ $streams{$stream}{indexes} } }
    return (indexes => \%indexes, definitions => in_both($before->{definitions}, $after->{definitions}),
        features => { map { $_->{feature_name} => $_->{indices} } @{ $info->{feature_states} // [] } },
        omitted => [grep { !$indexes{$_} } closed_in($old)]);
}

# Only the settings that a restore must know in advance. Others may contain secrets.
sub describe_settings {
    my $settings = persistent_settings();
    return (settings => { map { $_ => $settings->{$_} } grep {/^(cluster\.max_shards_per_node|discovery\.zen\.minimum_master_nodes)$/} keys %$settings },
        connections => [grep {/^((cluster|search)\.remote\.|xpack\.(monitoring\.exporters|notification)\.)/} sort keys %$settings]);
}

sub print_counts {
    my ($backup) = @_;
    my $indexes = $backup->{indexes};
    my @counted = grep { defined $indexes->{$_}{min} } sort keys %$indexes;
    say_line("$_: " . range_text($indexes->{$_}{min}, $indexes->{$_}{max}) . ' documents') for @counted;
    my @uncounted = grep { !defined $indexes->{$_}{min} } sort keys %$indexes;
    say_line('warning: saved, but not counted: ' . some_of(@uncounted)) if @uncounted;
    say_line('warning: closed, and not saved: ' . some_of(@{ $backup->{omitted} })) if @{ $backup->{omitted} };
    my $total = range_text(map { my $end = $_; sum0(map { $indexes->{$_}{$end} } @counted) } qw(min max));
    say_line("snapshot $backup->{snapshot} in $backup->{repository}{name}: $total documents in " . @counted . ' indexes');
}

sub range_text { return $_[0] == $_[1] ? $_[0] : "$_[0] to $_[1]" }

# Leaves out what the server writes for itself, so that it cannot hide the loss of the users' documents.
sub is_user_index { return $_[0] !~ /^\.(?!ds-)|^\.ds-\.|^(\.ds-)?[is]lm-history-/ }

sub print_document_count {
    my $indexes = survey(cluster_info())->{indexes};
    my @measured = map { $indexes->{$_}{measured} // () } grep { is_user_index($_) } keys %$indexes;
    say_line('documents ' . sum0(map { $_->{documents} } @measured));
}

# Returns undef if the server does not report it in time, which is no reason to discard the snapshot.
sub size_of {
    my ($repository, $snapshot) = @_;
    my $path = '/_snapshot/' . escaped($repository) . "/$snapshot/_status?filter_path=snapshots.stats.total";
    my $bytes = eval { api('GET', $path)->{snapshots}[0]{stats}{total}{size_in_bytes} };
    die $@ if $@ eq "interrupted\n";
    say_line('warning: the size of the snapshot is unknown, so a restore cannot check for space') unless defined $bytes;
    return $bytes;
}

# Has one total instead of a count for each index, because indexes that rotate would make retention hold every backup.
sub manifest_of {
    my ($backup, $is_local) = @_;
    my ($cluster, $indexes) = @$backup{qw(cluster indexes)};
    my @counted = map { $indexes->{$_} } grep { is_user_index($_) && defined $indexes->{$_}{min} } keys %$indexes;
    my ($min, $max) = (sum0(map { $_->{min} } @counted), sum0(map { $_->{max} } @counted));
    return join '', map {"$_\n"} 'format 1', "identity $cluster->{uuid}", 'position ' . position_of($cluster),
        "count documents $min" . ($min == $max ? '' : " $max"),
        POSIX::strftime('note taken %Y-%m-%dT%H:%M:%SZ', gmtime), "note snapshot $backup->{snapshot}",
        "note product $cluster->{product}", "note version $cluster->{version}",
        'note storage ' . ($is_local ? 'controller' : 'repository'), defined $backup->{bytes} ? "note bytes $backup->{bytes}" : ();
}

sub backup {
    my ($options) = @_;
    system($GUARD, 'intact') == 0 or fail("no backup was taken, because the start guard on $NODE{name} does not accept the data");
    my $cluster = cluster_info();
    my $name = check_ready($options, $cluster);
    my ($repository, $local) = (list_repositories()->{$name}, local_directory($options, $name));
    eval { api('POST', '/_snapshot/' . escaped($name) . '/_verify') }
        or fail("cannot use the repository $name. " . advice_for($repository) . '. ' . ($@ =~ s/\n\z//r));
    check_owner($name, $cluster, $options, with_reader($repository, sub { list_backups($READER) })) unless $local;
    my $before = survey($cluster);
    my $snapshot = POSIX::strftime('rolecall-%Y%m%d-%H%M%S-', gmtime) . owner_of($cluster);
    set_unstored(unstored(), $snapshot) if $options->{keep} && !$local;
    take_snapshot($name, $snapshot, $cluster, $options);
    my $after = survey($cluster);
    my ($info) = with_reader($repository, sub { read_snapshot($READER, $snapshot) });
    my %backup = (format => $FORMAT, cluster => $cluster, snapshot => $snapshot, uuid => $info->{uuid},
        repository => { name => $name, %{ without_secrets($repository) } }, describe_contents($info, $before, $after), describe_settings());
    check_closed($options, @{ $backup{omitted} });
    $backup{bytes} = size_of($name, $snapshot);
    $backup{manifest} = manifest_of(\%backup, $local);
    # The controller has its own copies of earlier snapshots.
    delete_snapshots($name, grep { $_ ne $snapshot } map { $_->{name} } own_backups($name, $cluster)) if $local;
    run('install', '-d', '-m', '700', $WORK);
    write_file($local ? "$WORK/backup.json" : $options->{file}, to_json(\%backup) . "\n");
    run('tar', '-cf', $options->{file}, '-C', $WORK, 'backup.json', '-C', $local, 'repository') if $local;
    write_file("$options->{file}.manifest", $backup{manifest});
    print_counts(\%backup);
}
