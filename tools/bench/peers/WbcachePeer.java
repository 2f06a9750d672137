import module java.base;

import static redis.clients.jedis.Protocol.Command.HGET;
import static redis.clients.jedis.Protocol.Command.HINCRBY;

/// HINCRBY at the plain ports. The leader's comes first: it is the one that the discovery of Sentinel names.
record WbcachePeer(List<Integer> ports) implements Peer {
    @Override public Client client() {
        var link = new RedisLink(ports);
        return (id, _) -> link.call(List.of(new RedisCommand(HINCRBY, "post:" + id, "views", "1")));
    }

    @Override public void preload(int count) {
        new RedisLink(ports).forEachRow(count, id -> new RedisCommand(HGET, "post:" + id, "views"));
    }
}
