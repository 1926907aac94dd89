#!/usr/bin/perl
# usage: cassandra-await-peer OWN_ADDRESS PORT[,PORT] SECONDS PEER_ADDRESS…
# Exits with 0 once one of the peers connects to an internode port, and with 1 if none does in time.
#
# A running Cassandra keeps connecting to the members that it sees as down, and never to one that it has replaced. Members
# that are waiting here do the same for each other. A connection therefore shows that a peer still counts this member,
# without a login and without another port in the firewall. Nothing is read from it.
use strict;
use warnings;
use IO::Socket::IP;

my ($own, $port_list, $seconds, @peers) = @ARGV;
my @ports = split /,/, $port_list;
my %is_peer = map { $_ => 1 } @peers;
my @listeners = map {
    IO::Socket::IP->new(LocalHost => $own, LocalPort => $_, Listen => 128, ReuseAddr => 1)
        or die "cassandra-await-peer: cannot listen on $own port $_: $@\n"
} @ports;
$_->blocking(0) for @listeners;

sub has_heard_from_peer {
    for my $listener (@listeners) {
        for (1 .. 128) {
            my $connection = $listener->accept or last;
            return 1 if $is_peer{ $connection->peerhost // '' };
        }
    }
    return 0;
}

sub call {
    my ($peer) = @_;
    return map { IO::Socket::IP->new(LocalHost => $own, PeerHost => $peer, PeerPort => $_, Blocking => 0) } @ports;
}

for (1 .. $seconds) {
    my $confirmed = has_heard_from_peer();
    # Also in the last round, because the peer that connected may be waiting too.
    my @calls = map { call($_) } @peers;
    sleep 1;
    exit 0 if $confirmed;
}
exit(has_heard_from_peer() ? 0 : 1);
