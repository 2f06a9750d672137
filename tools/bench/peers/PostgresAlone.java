import module java.sql;

/// No cache: a prepared UPDATE in its own transaction, with synchronous_commit on, and no standby.
final class PostgresAlone implements Peer {
    @Override public Client client() throws SQLException {
        PreparedStatement update = DriverManager.getConnection(Table.URL)
            .prepareStatement("UPDATE post SET views = views + 1 WHERE id = ?");
        return (id, _) -> {
            update.setInt(1, id);
            update.executeUpdate();
        };
    }

    @Override public void preload(int count) {}
}
