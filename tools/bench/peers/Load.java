import module java.base;

/// The load that every system gets: a thread for each client, with one increment in flight.
final class Load {
    /// Warm rows are drawn at random. Cold rows are taken once each, in a scattered order.
    record Rows(int first, int count, boolean cold) {}

    private static final long SCATTER = 2_654_435_761L; // a prime above any count of rows
    /// Goes on from load to load, so that no cold row is taken twice.
    private static final AtomicLong coldRowsTaken = new AtomicLong();

    private final Rows rows;
    private final AtomicIntegerArray sent, acknowledged; // for each row
    private final List<Loop> loops;
    private final long intervalNs, beganNs;
    private volatile boolean stopped;
    private volatile Exception lastError;

    /// Starts the load. With a `perSecond` of 0, the clients never pause.
    Load(List<Peer.Client> clients, Rows rows, int perSecond) {
        this.rows = rows;
        sent = new AtomicIntegerArray(rows.count);
        acknowledged = new AtomicIntegerArray(rows.count);
        intervalNs = perSecond == 0 ? 0 : 1_000_000_000L * clients.size() / perSecond;
        loops = clients.stream().map(Loop::new).toList();
        beganNs = System.nanoTime();
        loops.forEach(Thread::start);
    }

    private final class Loop extends Thread {
        private final Peer.Client client;
        private final IntStream.Builder latenciesUs = IntStream.builder();

        Loop(Peer.Client client) {
            this.client = client;
        }

        @Override public void run() {
            while (!stopped) {
                int row = nextRow();
                sent.incrementAndGet(row);
                long sentNs = System.nanoTime();
                try {
                    client.increment(rows.first + row, rows.cold);
                    latenciesUs.add((int) ((System.nanoTime() - sentNs) / 1000));
                    acknowledged.incrementAndGet(row);
                } catch (Exception error) {
                    lastError = error;
                    LockSupport.parkNanos(50_000_000);
                }
                LockSupport.parkNanos(sentNs + intervalNs - System.nanoTime());
            }
        }
    }

    private int nextRow() {
        if (rows.cold) {
            return (int) (coldRowsTaken.getAndIncrement() * SCATTER % rows.count);
        }
        return ThreadLocalRandom.current().nextInt(rows.count);
    }

    /// Returns the figures as JSON. Clients that still wait for an answer after `patience` are left behind.
    String stop(Duration patience) throws InterruptedException {
        stopped = true;
        Instant deadline = Instant.now().plus(patience);
        List<Loop> ended = new ArrayList<>();
        for (Loop loop : loops) {
            if (loop.join(Instant.now().until(deadline))) {
                ended.add(loop);
            }
        }
        double seconds = (System.nanoTime() - beganNs) / 1e9;
        if (lastError != null) {
            System.err.println("the last error of a client: " + lastError);
        }
        int[] us = ended.stream().flatMapToInt(loop -> loop.latenciesUs.build()).sorted().toArray();
        return """
            {"seconds": %s, "sent": %d, "acknowledged": %d, "p50_ms": %s, "p99_ms": %s}""".formatted(
            seconds, sum(sent), sum(acknowledged), quantileMs(us, 0.5), quantileMs(us, 0.99));
    }

    /// For each row, how many increments were acknowledged, and how many were sent, as JSON.
    String ledger() {
        return "[" + acknowledged + ", " + sent + "]";
    }

    private static int sum(AtomicIntegerArray counts) {
        return IntStream.range(0, counts.length()).map(counts::get).sum();
    }

    private static double quantileMs(int[] sortedUs, double quantile) {
        return sortedUs.length == 0 ? 0 : sortedUs[(int) (sortedUs.length * quantile)] / 1e3;
    }
}
