#!/usr/bin/perl
# usage: cassandra-await-peer OWN_ADDRESS PORT SECONDS PEER_ADDRESS…
# Exits with 0 once one of the peers connects to the internode port, and with 1 if none does in time.
#
# A running Cassandra keeps connecting to the members that it sees as down, and never to one that it has replaced. Members
# that are waiting here do the same for each other. A connection therefore shows that a peer still counts this member,
# without a login and without another port in the firewall. Nothing is read from it.
use strict;
use warnings;
use IO::Socket::IP;

my ($own, $port, $seconds, @peers) = @ARGV;
my %is_peer = map { $_ => 1 } @peers;
my $listener = IO::Socket::IP->new(LocalHost => $own, LocalPort => $port, Listen => 128, ReuseAddr => 1)
    or die "cassandra-await-peer: cannot listen on $own port $port: $@\n";
$listener->blocking(0);

sub has_heard_from_peer {
    for (1 .. 128) {
        my $connection = $listener->accept or last;
        return 1 if $is_peer{ $connection->peerhost // '' };
    }
    return 0;
}

for (1 .. $seconds) {
    my $confirmed = has_heard_from_peer();
    # Also in the last round, because the peer that connected may be waiting too.
    my @calls = map { IO::Socket::IP->new(LocalHost => $own, PeerHost => $_, PeerPort => $port, Blocking => 0) } @peers;
    sleep 1;
    exit 0 if $confirmed;
}
exit(has_heard_from_peer() ? 0 : 1);
