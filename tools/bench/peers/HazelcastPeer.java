import module java.base;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.InMemoryFormat;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.MapStoreConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.MapStore;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.IdentifiedDataSerializable;

/// A map with one synchronous backup and a write-behind MapStore. Members and client have fewer threads than
/// by default, because they share a few cores.
final class HazelcastPeer implements Peer {
    private static final int FACTORY = 1;
    private final IMap<Integer, Long> map;

    HazelcastPeer(List<Integer> ports) {
        ClientConfig config = new ClientConfig().setClusterName(clusterName(ports))
            .setProperty("hazelcast.client.response.thread.count", "0");
        config.getMetricsConfig().setEnabled(false);
        config.getNetworkConfig().setAddresses(Peer.addresses(ports));
        config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
        config.getSerializationConfig().addDataSerializableFactory(FACTORY, _ -> new Increment());
        map = HazelcastClient.newHazelcastClient(config).getMap("post");
    }

    @Override public Client client() {
        return (id, _) -> map.executeOnKey(id, new Increment());
    }

    @Override public void preload(int count) throws InterruptedException {
        map.loadAll(Table.idsBelow(count), false);
        Peer.await(() -> map.size() >= count);
    }

    /// Returns when the cluster has three members, and all backups.
    static void startMember(List<Integer> ports, int number) throws InterruptedException {
        Config config = new Config().setClusterName(clusterName(ports))
            .setProperty("hazelcast.phone.home.enabled", "false")
            .setProperty("hazelcast.socket.bind.any", "false")
            .setProperty("hazelcast.wait.seconds.before.join", "0")
            .setProperty("hazelcast.heartbeat.interval.seconds", "1")
            .setProperty("hazelcast.max.no.heartbeat.seconds", "5")
            .setProperty("hazelcast.io.thread.count", "1")
            .setProperty("hazelcast.operation.response.thread.count", "0");
        config.getMetricsConfig().setEnabled(false);
        config.getNetworkConfig().setPort(ports.get(number)).setPortAutoIncrement(false).setReuseAddress(true)
            .getInterfaces().setEnabled(true).addInterface(LOOPBACK);
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(Peer.addresses(ports));
        config.getSerializationConfig().addDataSerializableFactory(FACTORY, _ -> new Increment());
        config.getMapConfig("post").setBackupCount(1).setInMemoryFormat(InMemoryFormat.OBJECT)
            .setMapStoreConfig(new MapStoreConfig().setEnabled(true).setImplementation(new Store())
                .setOffload(false).setWriteDelaySeconds(FLUSH_MS / 1000).setWriteCoalescing(true)
                .setWriteBatchSize(BATCH_ROWS));
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        Peer.await(() -> member.getCluster().getMembers().size() == 3
            && member.getPartitionService().isClusterSafe());
    }

    private static String clusterName(List<Integer> ports) {
        return "compare-peers-" + ports.getFirst();
    }

    /// The backup gets this object with the new total, so it cannot drift from the owner.
    private static final class Increment
            implements EntryProcessor<Integer, Long, Long>, IdentifiedDataSerializable {
        private static final long serialVersionUID = 1;
        private long total = -1;

        @Override public Long process(Map.Entry<Integer, Long> entry) {
            if (total < 0) {
                total = entry.getValue() + 1;
            }
            entry.setValue(total);
            return total;
        }

        @Override public int getFactoryId() { return FACTORY; }
        @Override public int getClassId() { return 1; }
        @Override public void writeData(ObjectDataOutput out) throws IOException { out.writeLong(total); }
        @Override public void readData(ObjectDataInput in) throws IOException { total = in.readLong(); }
    }

    private static final class Store implements MapStore<Integer, Long> {
        @Override public Long load(Integer id) { return Table.read(id); }
        @Override public Map<Integer, Long> loadAll(Collection<Integer> ids) { return Table.read(ids); }
        @Override public Iterable<Integer> loadAllKeys() { return null; }
        @Override public void store(Integer id, Long total) { Table.set(Map.of(id, total)); }
        @Override public void storeAll(Map<Integer, Long> totals) { Table.set(totals); }
        @Override public void delete(Integer id) { throw new UnsupportedOperationException(); }
        @Override public void deleteAll(Collection<Integer> ids) { ids.forEach(this::delete); }
    }
}
