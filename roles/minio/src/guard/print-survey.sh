#!/bin/sh
# usage: survey DRIVE...
# Follows survey.sh in a plan's query.
survey "$@"
