import module java.base;

/// A system under test, as an application sees it.
interface Peer {
    String LOOPBACK = "127.0.0.1";
    /// Every peer flushes at this interval, which is the highest flush age of wbcache's packages.
    int FLUSH_MS = 2000;
    int BATCH_ROWS = 2000;

    /// Serves one thread at a time.
    interface Client {
        /// Adds 1 to the row's counter. After an exception, the outcome is unknown.
        /// `cold` says that the cache does not have the row.
        void increment(int id, boolean cold) throws Exception;
    }

    Client client() throws Exception;

    /// Brings the rows with ids below `count` into the cache, and does not change them.
    void preload(int count) throws Exception;

    static List<String> addresses(List<Integer> ports) {
        return ports.stream().map(port -> LOOPBACK + ":" + port).toList();
    }

    /// The driver sets the time limit.
    static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(100);
        }
    }
}
