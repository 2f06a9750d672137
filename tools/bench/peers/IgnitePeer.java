import module java.base;

import javax.cache.Cache;
import javax.cache.configuration.FactoryBuilder;
import javax.cache.processor.MutableEntry;
import org.apache.ignite.IgniteCache;
import org.apache.ignite.Ignition;
import org.apache.ignite.cache.CacheAtomicityMode;
import org.apache.ignite.cache.CacheEntryProcessor;
import org.apache.ignite.cache.CacheWriteSynchronizationMode;
import org.apache.ignite.cache.store.CacheStoreAdapter;
import org.apache.ignite.configuration.CacheConfiguration;
import org.apache.ignite.configuration.IgniteConfiguration;
import org.apache.ignite.internal.IgniteEx;
import org.apache.ignite.lang.IgniteBiInClosure;
import org.apache.ignite.spi.communication.tcp.TcpCommunicationSpi;
import org.apache.ignite.spi.discovery.tcp.TcpDiscoverySpi;
import org.apache.ignite.spi.discovery.tcp.ipfinder.vm.TcpDiscoveryVmIpFinder;

/// An atomic cache with one synchronous backup and a write-behind CacheStore. The client is a node without
/// data (a "thick" client). All nodes have fewer threads than by default, because they share a few
/// cores. The ports are four for discovery, then four for communication; the client has the last of each.
final class IgnitePeer implements Peer {
    private final IgniteCache<Integer, Long> cache;

    IgnitePeer(List<Integer> ports) {
        cache = Ignition.start(node(ports, 3).setClientMode(true)).cache("post");
    }

    @Override public Client client() {
        var increment = new Increment();
        return (id, _) -> cache.invoke(id, increment);
    }

    @Override public void preload(int count) {
        cache.loadCache(null, count);
    }

    /// Returns when the cluster has three members, and all backups.
    static void startMember(List<Integer> ports, int number) throws InterruptedException {
        var post = new CacheConfiguration<Integer, Long>("post")
            .setAtomicityMode(CacheAtomicityMode.ATOMIC).setBackups(1)
            .setWriteSynchronizationMode(CacheWriteSynchronizationMode.FULL_SYNC)
            .setCacheStoreFactory(FactoryBuilder.factoryOf(Store.class))
            .setReadThrough(true).setWriteThrough(true).setWriteBehindEnabled(true)
            .setWriteBehindFlushFrequency(FLUSH_MS).setWriteBehindBatchSize(BATCH_ROWS)
            .setWriteBehindFlushSize(1_000_000); // at the default, 10,240 rows would start an early flush
        var member = (IgniteEx) Ignition.start(node(ports, number).setCacheConfiguration(post));
        Peer.await(() -> member.cluster().forServers().nodes().size() == 3
            && member.context().cache().context().exchange().lastFinishedFuture().rebalanced());
    }

    private static IgniteConfiguration node(List<Integer> ports, int number) {
        System.setProperty("IGNITE_UPDATE_NOTIFIER", "false");
        var members = new TcpDiscoveryVmIpFinder().setAddresses(Peer.addresses(ports.subList(0, 3)));
        var links = new TcpCommunicationSpi();
        links.setLocalAddress(LOOPBACK).setLocalPort(ports.get(4 + number)).setLocalPortRange(0)
            .setSelectorsCount(1);
        return new IgniteConfiguration().setLocalHost(LOOPBACK)
            .setWorkDirectory(Path.of("ignite-" + number).toAbsolutePath().toString())
            .setConnectorConfiguration(null).setClientConnectorConfiguration(null) // these open default ports
            .setMetricsLogFrequency(0).setFailureDetectionTimeout(5000).setStripedPoolSize(2)
            .setCommunicationSpi(links)
            .setDiscoverySpi(new TcpDiscoverySpi().setLocalAddress(LOOPBACK).setLocalPort(ports.get(number))
                .setLocalPortRange(0).setReconnectDelay(200).setIpFinder(members));
    }

    private static final class Increment implements CacheEntryProcessor<Integer, Long, Long> {
        private static final long serialVersionUID = 1;

        @Override public Long process(MutableEntry<Integer, Long> entry, Object... none) {
            long total = entry.getValue() + 1;
            entry.setValue(total);
            return total;
        }
    }

    /// Public, because Ignite creates it by reflection.
    public static final class Store extends CacheStoreAdapter<Integer, Long> {
        @Override public Long load(Integer id) {
            return Table.read(id);
        }

        @Override public void loadCache(IgniteBiInClosure<Integer, Long> keep, Object... count) {
            Table.read(Table.idsBelow((int) count[0])).forEach(keep::apply);
        }

        @Override public void write(Cache.Entry<? extends Integer, ? extends Long> entry) {
            writeAll(List.of(entry));
        }

        @Override public void writeAll(Collection<Cache.Entry<? extends Integer, ? extends Long>> entries) {
            Table.set(entries.stream().collect(Collectors.toMap(Cache.Entry::getKey, Cache.Entry::getValue)));
        }

        @Override public void delete(Object id) {
            throw new UnsupportedOperationException();
        }
    }
}
