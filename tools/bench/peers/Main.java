import module java.base;

/// Every JVM of compare-peers. The arguments are a role, and ports with commas between them; a member also
/// gets its number. The JVM prints "ready", answers each line of its input, and ends when that is closed.
final class Main {
    private final List<Peer.Client> clients = new ArrayList<>();
    private Peer peer;
    private Load load;

    void main(String[] arguments) {
        PrintStream answers = System.out;
        System.setOut(System.err); // Ignite logs there
        try {
            start(arguments);
            answers.println("ready");
            for (String line = IO.readln(); line != null; line = IO.readln()) {
                answers.println(answer(new Scanner(line)));
            }
        } catch (Throwable error) {
            error.printStackTrace();
        }
        Runtime.getRuntime().halt(0); // the libraries' threads would keep the JVM alive
    }

    private void start(String[] arguments) throws InterruptedException {
        List<Integer> ports = Stream.of(arguments[1].split(",")).map(Integer::valueOf).toList();
        switch (arguments[0]) {
            case "hazelcast-member" -> HazelcastPeer.startMember(ports, Integer.parseInt(arguments[2]));
            case "ignite-member" -> IgnitePeer.startMember(ports, Integer.parseInt(arguments[2]));
            case "valkey-worker" -> Thread.ofPlatform().start(new ValkeyWorker(ports));
            case "hazelcast" -> peer = new HazelcastPeer(ports);
            case "ignite" -> peer = new IgnitePeer(ports);
            case "wbcache-disk", "wbcache-memory" -> peer = new WbcachePeer(ports);
            case "valkey" -> peer = new ValkeyPeer(ports, ValkeyPeer.Wait.NONE);
            case "valkey-wait" -> peer = new ValkeyPeer(ports, ValkeyPeer.Wait.REPLICA);
            case "valkey-fsync" -> peer = new ValkeyPeer(ports, ValkeyPeer.Wait.TWO_DISKS);
            case "postgresql" -> peer = new PostgresAlone();
            default -> throw new IllegalArgumentException("no such role: " + arguments[0]);
        }
    }

    private String answer(Scanner words) throws Exception {
        switch (words.next()) {
            case "preload" -> peer.preload(words.nextInt());
            case "start" -> {
                int count = words.nextInt();
                while (clients.size() < count) {
                    clients.add(peer.client());
                }
                var rows = new Load.Rows(words.nextInt(), words.nextInt(), words.nextBoolean());
                load = new Load(clients.subList(0, count), rows, words.nextInt());
            }
            case "stop" -> {
                return load.stop(Duration.ofSeconds(words.nextInt()));
            }
            case "ledger" -> {
                return load.ledger();
            }
            default -> throw new IllegalArgumentException("no such command");
        }
        return "done";
    }
}
