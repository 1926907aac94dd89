"""Lists the matching hosts, changes one parameter of a site, and waits for the result.

Usage: deploy.py URL CA_FILE EXPRESSION SITE NAME=VALUE, with a token in ROLECALL_TOKEN.
"""

import json
import os
import ssl
import sys

from rolecall_client import AuthenticatedClient, models
from rolecall_client.api.general import query
from rolecall_client.api.runs import runs_events, runs_start
from rolecall_client.api.site import site_deploy, site_history

url, ca_file, where, site, assignment = sys.argv[1:]
client = AuthenticatedClient(
    url,
    token=os.environ["ROLECALL_TOKEN"],
    verify_ssl=ssl.create_default_context(cafile=ca_file),
    raise_on_unexpected_status=True,
)


def call(method, body):
    result = method.sync(client=client, body=body)
    if isinstance(result, models.ApiError):
        sys.exit(f"{result.error.code}: {result.error.message}")
    return result


def wait_for(run):
    """Returns the run's first event once it has succeeded."""
    lines = call(runs_events, models.RunsEventsInput(run=run, after=0, follow=True))
    events = [models.StoredEvent.from_dict(json.loads(line)).body for line in lines.split("\n") if line]
    created, finished = events[0], events[-1]
    print(created.mode, finished.outcome)
    if finished.outcome not in (models.Outcome.OK, models.Outcome.CHANGED):
        sys.exit(f"run {run} did not succeed")
    return created


for row in call(query, models.QueryInput(where=where, select=["address"], with_unknown=True)):
    print(row.host, "unknown" if row.unknown else row.values["address"])

history = call(site_history, models.SiteHistoryInput(site=site, limit=1000))
current = next(version for version in history.versions if version.version == history.desired)
# Omitted parameters would return to their defaults.
name, value = assignment.split("=", 1)
current.parameters[name] = value

planning = call(site_deploy, models.SiteDeployInput(run=current.run, parameters=current.parameters, limit=None))
plan = wait_for(planning.run)
request = models.RunsStartInput(
    mode=models.RunMode.APPLY,
    plan=plan.run,
    bundle=plan.bundle,
    intent=plan.intent,
    limit=plan.limit,
    resumes=None,
    expects=None,
    simulate=False,
)
wait_for(call(runs_start, request).run)
