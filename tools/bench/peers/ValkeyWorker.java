import module java.base;

import static redis.clients.jedis.Protocol.Command.*;

/// Adds the unflushed increments of ValkeyPeer to the table.
final class ValkeyWorker implements Runnable {
    private final RedisLink link;

    ValkeyWorker(List<Integer> ports) {
        link = new RedisLink(ports);
    }

    @Override public void run() {
        while (true) {
            long nextNs = System.nanoTime() + Peer.FLUSH_MS * 1_000_000L;
            try {
                takeDirtyIds().gather(Gatherers.windowFixed(Peer.BATCH_ROWS)).forEach(this::flush);
            } catch (RuntimeException error) {
                System.err.println(error);
                nextNs = System.nanoTime() + 100_000_000; // soon, at the next member
            }
            LockSupport.parkNanos(nextNs - System.nanoTime());
        }
    }

    /// The set "flushing" keeps the ids until the table has their rows. RENAMENX leaves both sets alone while
    /// a failure has left ids there. The member -1 is no row: it ensures that "dirty" exists.
    private Stream<String> takeDirtyIds() {
        Object ids = link.call(List.of(new RedisCommand(SADD, "dirty", "-1"),
            new RedisCommand(RENAMENX, "dirty", "flushing"), new RedisCommand(SREM, "flushing", "-1"),
            new RedisCommand(SMEMBERS, "flushing"))).getLast();
        return ((List<?>) ids).stream().map(ValkeyWorker::text);
    }

    /// Subtracts only after the commit: a failure in between doubles the batch, and loses nothing.
    private void flush(List<String> ids) {
        List<Object> replies =
            link.call(ids.stream().map(id -> new RedisCommand(HGET, "post:" + id, "unflushed")).toList());
        Map<Integer, Long> increments = new HashMap<>();
        List<RedisCommand> done = new ArrayList<>(List.of(new RedisCommand(MULTI)));
        for (int i = 0; i < ids.size(); i++) {
            long increment = replies.get(i) == null ? 0 : Long.parseLong(text(replies.get(i)));
            increments.put(Integer.valueOf(ids.get(i)), increment);
            done.add(new RedisCommand(HINCRBY, "post:" + ids.get(i), "unflushed", "" + -increment));
        }
        String[] setAndIds = Stream.concat(Stream.of("flushing"), ids.stream()).toArray(String[]::new);
        done.add(new RedisCommand(SREM, setAndIds));
        done.add(new RedisCommand(EXEC));
        Table.add(increments);
        link.call(done);
    }

    private static String text(Object reply) {
        return new String((byte[]) reply, StandardCharsets.US_ASCII);
    }
}
