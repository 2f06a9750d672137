import module java.base;

import static redis.clients.jedis.Protocol.Command.*;

/// A row is a hash. Its field "views" is what was read from the table, and "unflushed" counts the increments
/// that the table lacks. The set "dirty" has the ids for ValkeyWorker.
record ValkeyPeer(List<Integer> ports, Wait waitsFor) implements Peer {
    enum Wait { NONE, REPLICA, TWO_DISKS }

    @Override public Client client() {
        var link = new RedisLink(ports);
        return (id, cold) -> {
            Object last = link.call(increment(id, cold)).getLast();
            boolean confirmed = switch (waitsFor) {
                case NONE -> true;
                case REPLICA -> !last.equals(0L);
                case TWO_DISKS -> !((List<?>) last).contains(0L);
            };
            if (!confirmed) {
                throw new IllegalStateException("no replica has confirmed the write");
            }
        };
    }

    private List<RedisCommand> increment(int id, boolean cold) {
        String key = "post:" + id;
        List<RedisCommand> commands = new ArrayList<>();
        commands.add(new RedisCommand(MULTI));
        if (cold) {
            commands.add(new RedisCommand(HSETNX, key, "views", "" + Table.read(id)));
        }
        commands.add(new RedisCommand(HINCRBY, key, "unflushed", "1"));
        commands.add(new RedisCommand(SADD, "dirty", "" + id));
        commands.add(new RedisCommand(EXEC));
        // WAITAOF alone can take up to a second. A WAIT before it makes the replicas report sooner.
        if (waitsFor != Wait.NONE) {
            commands.add(new RedisCommand(WAIT, "1", "10000"));
        }
        if (waitsFor == Wait.TWO_DISKS) {
            commands.add(new RedisCommand(WAITAOF, "1", "1", "10000"));
        }
        return commands;
    }

    @Override public void preload(int count) {
        new RedisLink(ports).forEachRow(count, id -> new RedisCommand(HSET, "post:" + id, "views", "0"));
    }
}
