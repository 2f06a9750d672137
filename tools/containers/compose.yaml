# Three nodes, PostgreSQL, and a balancer on 127.0.0.1:6379. The passwords come from the file .env in this
# folder; docs/start/containers.md shows how to make it.
name: wbcache

x-node: &node
  image: wbcache
  pull_policy: never
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g # the default of limits.memory_max follows it
  stop_grace_period: 30s
  depends_on: [postgres]
  environment:
    WBNODE_NODES: wbcache-0,wbcache-1,wbcache-2
    WBNODE_NODE_ID: ordinal
    WBNODE_GROUPS: "1"
    WBNODE_SOLE_WRITER: "true"
    WBNODE_WATCH: "true"
    WBNODE_FLUSH_AGE_MAX_MS: "2000"
    WBNODE_REDIS_REQUEST_TIMEOUT_MS: "4000"
    WBNODE_PEER_LISTEN: 0.0.0.0:7201 # a container's address may change while it runs
    WBNODE_CLIENT_LISTEN: 0.0.0.0:7101
    WBNODE_REDIS_LISTEN: 0.0.0.0:6380
    WBNODE_REDIS_PLAIN_LISTEN: 0.0.0.0:6379
    WBNODE_HTTP_LISTEN: 0.0.0.0:7301
    WBNODE_DATABASE: host=postgres dbname=wbcache user=wbcache
    PGPASSWORD: ${DATABASE_PASSWORD:?see docs/start/containers.md}
    WBNODE_PEERS_SECRET: ${PEER_SECRET:?see docs/start/containers.md}
    WBNODE_USER_DEFAULT_PASSWORD: ${APP_PASSWORD:?see docs/start/containers.md}
    WBNODE_USER_DEFAULT_RIGHTS: read,write
    WBNODE_USER_ADMIN_PASSWORD: ${ADMIN_PASSWORD:?see docs/start/containers.md}
    WBNODE_USER_ADMIN_RIGHTS: read,write,admin
    # For wbclient in the container.
    WBCACHE_CLUSTER: wbcache-0:7101,wbcache-1:7101,wbcache-2:7101
    WBCACHE_USER: admin
    WBCACHE_PASSWORD: ${ADMIN_PASSWORD:?see docs/start/containers.md}
  # Asks /ready; the image has no curl. Podman 4.3 splits the items of a list with CMD at spaces, and does not
  # end a check that hangs.
  healthcheck:
    test: >-
      timeout 3 bash -c 'exec 3<>/dev/tcp/127.0.0.1/7301 &&
      printf "GET /ready HTTP/1.0\r\n\r\n" >&3 && grep -qx ready <&3'
    interval: 2s
    timeout: 3s
    start_period: 5m

services:
  wbcache-0:
    <<: *node
    hostname: wbcache-0
    volumes: ["node-1:/var/lib/wbcache"]
    ports: ["127.0.0.1:7301:7301"]
  wbcache-1:
    <<: *node
    hostname: wbcache-1
    volumes: ["node-2:/var/lib/wbcache"]
  wbcache-2:
    <<: *node
    hostname: wbcache-2
    volumes: ["node-3:/var/lib/wbcache"]

  postgres:
    image: postgres:17
    restart: unless-stopped
    environment:
      POSTGRES_USER: postgres
      POSTGRES_DB: wbcache
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:-${DATABASE_PASSWORD}} # an .env of 0.4 has only the second
      DATABASE_PASSWORD: ${DATABASE_PASSWORD:?see docs/start/containers.md}
    volumes:
      - postgres:/var/lib/postgresql/data
      - ./postgres.sql:/docker-entrypoint-initdb.d/postgres.sql:ro
    healthcheck: # by TCP, which is off until postgres.sql has run
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, wbcache]
      interval: 2s
      start_period: 5m

  balancer:
    image: haproxy:lts
    restart: unless-stopped
    # With this and the health check, `up --wait` ends only when the first command will get through.
    depends_on:
      wbcache-0: {condition: service_healthy}
      wbcache-1: {condition: service_healthy}
      wbcache-2: {condition: service_healthy}
    healthcheck: # any reply comes from a node
      test: timeout 3 bash -c 'exec 3<>/dev/tcp/127.0.0.1/6379 && echo PING >&3 && read -r <&3'
      interval: 2s
      timeout: 3s
      start_period: 1m
    volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
    ports: ["127.0.0.1:6379:6379"]

volumes:
  node-1:
  node-2:
  node-3:
  postgres:
