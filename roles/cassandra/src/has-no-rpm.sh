#!/bin/sh
# Fails if Cassandra is installed from an RPM.
! rpm --quiet --query cassandra
