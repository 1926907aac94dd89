# Lists and counts what a cluster contains. The cluster state is the only source that all versions share, and that
# includes hidden and system indexes.

my %DEFINITIONS = (
    'template' => 'templates.*.order',
    'index template' => 'index_template.index_template.*.index_patterns',
    'component template' => 'component_template.component_template',
    'pipeline' => 'ingest.pipeline.id',
    'script' => 'stored_scripts.*.lang',
);

# Minimal builds do not serve "/".
sub cluster_info {
    my $state = api('GET', '/_cluster/state/version');
    my ($node) = values %{ api('GET', '/_nodes/_local/http?filter_path=nodes.*.version')->{nodes} };
    return { uuid => $state->{cluster_uuid}, name => $state->{cluster_name}, version => $node->{version},
        product => $NODE{keystore} =~ m{([^/]+)\.keystore$} };
}

# The version of the cluster state is the only counter that covers the whole cluster. Elasticsearch 6 resets it when all
# nodes restart.
sub position_of { return $_[0]{version} =~ /^6\./ ? 0 : api('GET', '/_cluster/state/version')->{version} }

sub metadata {
    my $filter = join ',', 'cluster_uuid', map {"metadata.$_"} @_;
    return api('GET', "/_cluster/state/metadata?filter_path=$filter")->{metadata} // {};
}

# Returns { NAME => { uuid, closed, system, aliases } }.
sub list_indexes {
    my $found = metadata(map {"indices.*.$_"} qw(state system aliases settings.index.uuid))->{indices} // {};
    return { map {
        my $index = $found->{$_};
        $_ => { uuid => $index->{settings}{index}{uuid}, closed => $index->{state} eq 'close',
            system => is_true($index->{system}), aliases => [sort @{ $index->{aliases} // [] }] };
    } keys %$found };
}

# Returns { NAME => { system, indexes } }.
sub list_streams {
    my $found = metadata('data_stream.data_stream')->{data_stream}{data_stream} // {};
    return { map {
        my $stream = $found->{$_};
        my @indexes = map { $_->{index_name} } map { @{ $stream->{$_} // [] } } qw(indices failure_indices);
        $_ => { system => is_true($stream->{system}), indexes => \@indexes };
    } keys %$found };
}

# Returns names such as "template logs".
sub list_definitions {
    my $found = metadata(values %DEFINITIONS);
    return sort(
        (map {"template $_"} keys %{ $found->{templates} // {} }),
        (map {"index template $_"} keys %{ $found->{index_template}{index_template} // {} }),
        (map {"component template $_"} keys %{ $found->{component_template}{component_template} // {} }),
        (map {"pipeline $_->{id}"} @{ $found->{ingest}{pipeline} // [] }),
        (map {"script $_"} keys %{ $found->{stored_scripts} // {} }),
    );
}

sub persistent_settings { return api('GET', '/_cluster/settings?flat_settings=true')->{persistent} }

# Returns the reply to a request about all shards of an index, or undef if the server denies access to the index.
sub ask_shards {
    my ($method, $name, $endpoint) = @_;
    my $end = time + $RETRY_SECONDS;
    while (1) {
        my ($status, $text) = request($method, '/' . escaped($name) . "/$endpoint");
        return undef if $status == 400 || $status == 403 || $status == 404;
        my $reply = $status == 200 ? from_json($text) : undef;
        return $reply if $reply && $reply->{_shards}{failed} == 0 && $reply->{_shards}{successful} > 0;
        return undef if $text =~ /security_exception/;
        time < $end or fail("cannot read all shards of $name: " . reason_of($text));
        sleep 2;
    }
}

# Returns the number of writes to an index that every copy has applied, and the number that any copy has begun.
sub count_writes {
    my ($name) = @_;
    my $reply = ask_shards('GET', $name, '_stats/docs?level=shards&filter_path=_shards,indices.*.shards.*.seq_no') // return;
    my ($applied, $begun) = (0, 0);
    for my $copies (values %{ $reply->{indices}{$name}{shards} // return }) {
        $applied += 1 + min(map { $_->{seq_no}{local_checkpoint} } @$copies);
        $begun += 1 + max(map { $_->{seq_no}{max_seq_no} } @$copies);
    }
    return ($applied, $begun);
}

# Returns { documents, applied, begun }, or undef if the index cannot be read. The count includes all writes up to
# `applied`, and none after `begun`.
sub measure {
    my ($name, $cluster) = @_;
    my ($applied) = count_writes($name) or return undef;
    # Nobody may refresh a system index. The server does that itself.
    ask_shards('POST', $name, '_refresh');
    my $includes_frozen = $cluster->{product} eq 'elasticsearch' && $cluster->{version} =~ /^[67]\./ ? '?ignore_throttled=false' : '';
    my $count = ask_shards('GET', $name, "_count$includes_frozen") // return undef;
    my (undef, $begun) = count_writes($name) or return undef;
    return { documents => $count->{count}, applied => $applied, begun => $begun };
}

# Returns the lowest and highest count that an index can have had between two measurements. Each write adds or removes
# at most one document, so the writes that the difference does not explain may be pairs of an addition and a removal.
sub count_range {
    my ($before, $after) = @_;
    my @counts = ($before->{documents}, $after->{documents});
    my $pairs = max(0, int(($after->{begun} - $before->{applied} - abs($counts[1] - $counts[0])) / 2));
    return (max(0, min(@counts) - $pairs), max(@counts) + $pairs);
}
