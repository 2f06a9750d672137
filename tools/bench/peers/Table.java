import module java.base;
import module java.sql;

import com.zaxxer.hikari.HikariDataSource;

/// The SQL that Hazelcast's MapStore, Ignite's CacheStore and Valkey's clients and worker share.
final class Table {
    static final String URL = System.getenv("JDBC_URL");
    private static final String UPSERT = """
        INSERT INTO post (id, views) SELECT * FROM unnest(?::int[], ?::bigint[])
        ON CONFLICT (id) DO UPDATE SET views =\s""";
    private static final HikariDataSource POOL = new HikariDataSource(); // connects at its first use

    static {
        POOL.setJdbcUrl(URL);
        POOL.setMaximumPoolSize(8);
    }

    private Table() {}

    static long read(int id) {
        try (var database = POOL.getConnection();
             var select = database.prepareStatement("SELECT views FROM post WHERE id = ?")) {
            select.setInt(1, id);
            ResultSet row = select.executeQuery();
            row.next();
            return row.getLong(1);
        } catch (SQLException error) {
            throw new IllegalStateException(error);
        }
    }

    static Map<Integer, Long> read(Collection<Integer> ids) {
        try (var database = POOL.getConnection();
             var select = database.prepareStatement("SELECT id, views FROM post WHERE id = ANY (?)")) {
            select.setObject(1, ids.stream().mapToInt(id -> id).toArray());
            Map<Integer, Long> found = new HashMap<>();
            for (ResultSet rows = select.executeQuery(); rows.next();) {
                found.put(rows.getInt(1), rows.getLong(2));
            }
            return found;
        } catch (SQLException error) {
            throw new IllegalStateException(error);
        }
    }

    static void set(Map<Integer, Long> totals) {
        write(UPSERT + "excluded.views", totals);
    }

    static void add(Map<Integer, Long> increments) {
        write(UPSERT + "post.views + excluded.views", increments);
    }

    /// One statement, in the order of the index.
    private static void write(String sql, Map<Integer, Long> rows) {
        int[] ids = rows.keySet().stream().mapToInt(id -> id).sorted().toArray();
        try (var database = POOL.getConnection(); var upsert = database.prepareStatement(sql)) {
            upsert.setObject(1, ids);
            upsert.setObject(2, IntStream.of(ids).mapToLong(rows::get).toArray());
            upsert.executeUpdate();
        } catch (SQLException error) {
            throw new IllegalStateException(error);
        }
    }

    static Set<Integer> idsBelow(int count) {
        return IntStream.range(0, count).boxed().collect(Collectors.toSet());
    }
}
