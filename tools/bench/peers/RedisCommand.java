import redis.clients.jedis.Protocol;

record RedisCommand(Protocol.Command name, String... arguments) {}
