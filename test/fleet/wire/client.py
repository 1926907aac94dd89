"""Makes the requests of wire-server 5.29, and prints the results as JSON.

Usage: client.py REQUEST [ARGUMENT...] <wire-server.json

The names and ports in this file are those of Wire's production values. The rest comes from the site's values.
"""

import asyncio
import base64
import hmac
import json
import os
import sys
import time
import uuid
from urllib.error import HTTPError
from urllib.parse import urlsplit
from urllib.request import Request, urlopen

VALUES = json.load(sys.stdin)
MINIO = "http://minio-external:9000"


def cql():
    from cassandra import ConsistencyLevel
    from cassandra.cluster import Cluster
    from cassandra.query import SimpleStatement

    session = Cluster(["cassandra-external"], port=9042, protocol_version=4, connect_timeout=60).connect()
    copies = VALUES["cassandra-migrations"]["cassandra"]["replicationFactor"]

    def run(text, level=ConsistencyLevel.LOCAL_QUORUM):
        return session.execute(SimpleStatement(text, consistency_level=level), timeout=120)

    def migrate(keyspace):
        replication = {"class": "SimpleStrategy", "replication_factor": copies}
        run(f"CREATE KEYSPACE IF NOT EXISTS {keyspace} WITH replication = {replication}", ConsistencyLevel.ALL)
        columns = "id int, version int, descr text, date timestamp, PRIMARY KEY (id, version)"
        run(f"CREATE TABLE IF NOT EXISTS {keyspace}.meta ({columns})", ConsistencyLevel.ALL)
        for version in (1, 2):
            run(f"INSERT INTO {keyspace}.meta (id, version) VALUES (1, {version})")
        return run(f"SELECT version FROM {keyspace}.meta WHERE id = 1 ORDER BY version DESC LIMIT 1").one().version

    return {keyspace: migrate(keyspace) for keyspace in ("brig", "galley", "gundeck", "spar")}


def create_index(client):
    analysis = {
        "filter": {
            "prefixes": {"type": "edge_ngram", "min_gram": 1, "max_gram": 30},
            "shortened": {"type": "truncate", "length": 30},
        },
        "analyzer": {
            "prefix_index": {"tokenizer": "whitespace", "filter": ["prefixes"]},
            "prefix_search": {"tokenizer": "whitespace", "filter": ["shortened"]},
        },
    }
    if not client.indices.exists(index="directory"):
        settings = {"number_of_shards": 5, "number_of_replicas": 2, "analysis": analysis}
        client.indices.create(index="directory", body={"settings": settings})
    prefix = {"type": "text", "analyzer": "prefix_index", "search_analyzer": "prefix_search"}
    field = {"type": "text", "fields": {"prefix": prefix}}
    mapping = {"dynamic": False, "properties": {"normalized": field, "handle": field}}
    headers = {"content-type": "application/json"}
    client.transport.perform_request("PUT", "/directory/_mapping/user", headers, body=mapping)


def search():
    from elasticsearch import Elasticsearch

    url = "http://elasticsearch-external:9200"
    login = VALUES["elasticsearch-index"]["secrets"]["elasticsearch"]
    create_index(Elasticsearch(url, timeout=120, http_auth=(login["username"], login["password"])))
    client = Elasticsearch(url, timeout=120)
    users = {"index": "directory", "doc_type": "user"}
    alice = {"normalized": "alice liddell", "handle": "wonderland"}
    client.index(**users, id="alice", body=alice, version=time.time_ns(), version_type="external")
    client.bulk(**users, body=[{"index": {"_id": "bob"}}, {"normalized": "bob", "handle": "old"}])
    client.indices.refresh(index="directory")
    script = {"lang": "painless", "source": "ctx._source.handle = 'builder'"}
    client.update_by_query(**users, body={"query": {"ids": {"values": ["bob"]}}, "script": script}, refresh=True)

    def find(text):
        query = {"multi_match": {"query": text, "fields": ["normalized.prefix", "handle.prefix"]}}
        return [hit["_id"] for hit in client.search(**users, body={"query": query})["hits"]["hits"]]

    return {text: find(text) for text in ("lid", "wond", "buil", "lice")}


def s3_client(endpoint):
    import boto3
    from botocore.config import Config

    secrets = VALUES["cargohold"]["secrets"]
    session = boto3.Session(secrets["awsKeyId"], secrets["awsSecretKey"], region_name="eu-west-1")
    config = Config(signature_version="s3v4", s3={"addressing_style": "path"})
    return session.client("s3", endpoint_url=endpoint, config=config)


def status_of(path, method="GET"):
    try:
        return urlopen(Request(MINIO + path, method=method), timeout=60).status
    except HTTPError as error:
        return error.code


def assets():
    s3 = s3_client(MINIO)
    asset = {"Bucket": "assets", "Key": f"v3/persistent/{uuid.uuid4()}"}
    chunks = [os.urandom(6 << 20), os.urandom(1000)]
    upload = {**asset, "UploadId": s3.create_multipart_upload(**asset, Metadata={"token": "old"})["UploadId"]}
    parts = [
        {"PartNumber": number, "ETag": s3.upload_part(**upload, PartNumber=number, Body=chunk)["ETag"]}
        for number, chunk in enumerate(chunks, 1)
    ]
    s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
    s3.copy_object(**asset, CopySource=asset, MetadataDirective="REPLACE", Metadata={"token": "new"})
    # Wire signs for the public name, and its ingress forwards the request over HTTP.
    signed = urlsplit(s3_client("https://assets.wire.example.com").generate_presigned_url("get_object", asset))
    download = Request(f"{MINIO}{signed.path}?{signed.query}", headers={"Host": signed.netloc})
    result = {
        "metadata": list(s3.head_object(**asset)["Metadata"].values()),
        "isIntact": urlopen(download, timeout=60).read() == b"".join(chunks),
        "unsigned": status_of(signed.path),
        "publicRead": status_of("/public/missing"),
        "publicWrite": status_of("/public/missing", "PUT"),
    }
    s3.delete_object(**asset)
    return {**result, "afterDelete": s3.list_objects_v2(Bucket="assets", Prefix=asset["Key"])["KeyCount"]}


def presence():
    from redis import Redis

    redis = Redis("databases-ephemeral-redis-ephemeral", 6379, decode_responses=True, socket_timeout=60)
    key = f"user:{uuid.uuid4()}"
    redis.pipeline().hset(key, "phone", "cannon-0").hset(key, "laptop", "cannon-1").expire(key, 7 * 86400).execute()
    with redis.pipeline() as transaction:
        transaction.watch(key)
        transaction.hget(key, "phone")
        transaction.multi()
        transaction.hdel(key, "phone").execute()
    return redis.hgetall(key)


def queue():
    import pika

    def round_trip(service):
        login = pika.PlainCredentials(**VALUES[service]["secrets"]["rabbitmq"])
        with pika.BlockingConnection(pika.ConnectionParameters("rabbitmq-external", 5672, "/", login)) as connection:
            channel = connection.channel()
            channel.confirm_delivery()
            channel.queue_declare(service, durable=True, arguments={"x-queue-type": "quorum"})
            channel.basic_publish("", service, service)
            return channel.basic_get(service, auto_ack=True)[2].decode()

    return [round_trip(service) for service in ("brig", "galley", "gundeck", "cannon", "background-worker")]


def sql(service, statement):
    import psycopg2

    values = VALUES[service]
    keywords = values.get("config", values)["postgresql"]
    with psycopg2.connect(**keywords, password=values["secrets"]["pgPassword"]) as connection:
        cursor = connection.cursor()
        cursor.execute(statement)
        return [row[0] for row in cursor]


def turn(server):
    from aioice.turn import create_turn_endpoint

    expiry = int(time.time()) + 3600
    # Only restund and Wire's fork of coturn know Wire's scheme.
    user, digest = (f"d={expiry}.v=1.k=0.t=s.r=abcdef", "sha512") if server == "restund" else (f"{expiry}:a", "sha1")
    secret = VALUES["brig"]["secrets"]["turn"]["secret"]
    password = base64.b64encode(hmac.digest(secret.encode(), user.encode(), digest)).decode()

    async def allocate(uri):
        place, _, transport = uri.partition("?transport=")
        _, host, port = place.split(":")
        relay, _ = await create_turn_endpoint(
            asyncio.DatagramProtocol, (host, int(port)), user, password, transport=transport or "udp"
        )
        return relay.get_extra_info("sockname")[0]

    return {uri: asyncio.run(allocate(uri)) for uri in VALUES["brig"]["turnStatic"]["v2"]}


REQUESTS = {request.__name__: request for request in (cql, search, assets, presence, queue, sql, turn)}
print(json.dumps(REQUESTS[sys.argv[1]](*sys.argv[2:])))
