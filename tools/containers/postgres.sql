-- For the first start of PostgreSQL in compose.yaml: the nodes' login, which owns nothing.
\set password `printenv DATABASE_PASSWORD`
CREATE ROLE wbcache LOGIN PASSWORD :'password';
