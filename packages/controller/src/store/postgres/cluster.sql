-- The tables that controllers use before one of them leads. Neighbouring releases share them during an upgrade, so
-- changes must stay compatible. Times are in milliseconds since the epoch, by the database's clock.

CREATE TABLE migration (id text COLLATE "C" PRIMARY KEY, at bigint NOT NULL);

CREATE TABLE leader_lease (
  one bigint PRIMARY KEY CHECK (one = 1),
  epoch bigint NOT NULL,
  holder text,
  renewals bigint NOT NULL,
  -- After a handover, the controller that may take the lease at once.
  successor text,
  -- Increases when the database is found to have lost commits.
  timeline bigint NOT NULL,
  -- The HOST:DIRECTORY of the SQLite store that has replaced this database.
  moved_to text
);
INSERT INTO leader_lease VALUES (1, 0, NULL, 0, NULL, (extract(epoch FROM now()) * 1000)::bigint);

-- Every write transaction locks this row. It is separate from the lease, so that a long one does not delay renewals.
CREATE TABLE write_fence (
  one bigint PRIMARY KEY CHECK (one = 1),
  epoch bigint NOT NULL,
  commits bigint NOT NULL,
  -- The last timeline that a leader has recovered from.
  settled_timeline bigint NOT NULL
);
INSERT INTO write_fence SELECT 1, 0, 0, timeline FROM leader_lease;

CREATE TABLE controller (
  name text NOT NULL,
  url text NOT NULL,
  -- All of its URLs, separated by commas.
  addresses text NOT NULL,
  -- Changes with every start.
  id text NOT NULL,
  version text NOT NULL,
  -- Why it cannot lead.
  problem text,
  seen bigint NOT NULL,
  stopped boolean NOT NULL,
  PRIMARY KEY (name, url)
);

-- The CA keys and the first admin token, encrypted and authenticated with secrets.key.
CREATE TABLE key_file (path text PRIMARY KEY, ciphertext bytea NOT NULL);
