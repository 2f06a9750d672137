import module java.base;

import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

/// A connection to one of three members. After any error it turns to the next member, and resends nothing.
/// That also leads it from a replica of Valkey, which refuses writes, to the primary.
final class RedisLink {
    private final List<Integer> ports;
    private int member;
    private Connection connection;

    RedisLink(List<Integer> ports) {
        this.ports = ports;
    }

    /// Sends the commands in one round trip, and returns their replies. Throws if one of them is an error.
    List<Object> call(List<RedisCommand> commands) {
        try {
            if (connection == null) {
                connection = new Connection(new HostAndPort(Peer.LOOPBACK, ports.get(member)),
                    DefaultJedisClientConfig.builder().resp2().socketTimeoutMillis(30_000).build());
            }
            commands.forEach(command -> connection.sendCommand(command.name(), command.arguments()));
            List<Object> replies = connection.getMany(commands.size());
            for (Object reply : replies) {
                if (reply instanceof RuntimeException error) {
                    throw error;
                }
            }
            return replies;
        } catch (RuntimeException error) {
            Connection broken = connection;
            connection = null;
            member = (member + 1) % ports.size();
            if (broken != null) {
                broken.close();
            }
            throw error;
        }
    }

    /// Sends a command for each id below `count`, in pipelines.
    void forEachRow(int count, IntFunction<RedisCommand> command) {
        IntStream.range(0, count).mapToObj(command).gather(Gatherers.windowFixed(1000)).forEach(this::call);
    }
}
