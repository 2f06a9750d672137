"""An application whose customers sign up in SQL, and are charged through the cache."""

import itertools
import threading
from collections import Counter, namedtuple
from contextlib import closing, suppress

import psycopg2

from resp import Connection
from servers import connect, rows_of, until

# How a table gets its ids: what to create before it, its column, what to create after it, the id in an
# INSERT, and further arguments of wb.map.
Ids = namedtuple("Ids", "before column after drawn arguments", defaults=("", "bigint", "", "DEFAULT", ""))
NEXT = "CREATE SEQUENCE counter_{0}; CREATE FUNCTION next_{0}() RETURNS "
WAYS = {
    "serial": Ids(column="bigserial"),
    "identity": Ids(column="int GENERATED ALWAYS AS IDENTITY"),
    "doctrine": Ids("CREATE SEQUENCE {0}_id_seq", drawn="nextval('{0}_id_seq')"),
    "hibernate": Ids("CREATE SEQUENCE {0}_seq INCREMENT 50", drawn="nextval('{0}_seq')"),
    "hilo": Ids("CREATE SEQUENCE {0}_seq", drawn="nextval('{0}_seq') * 32768"),
    "computed": Ids("CREATE SEQUENCE counter_{0}", "bigint DEFAULT nextval('counter_{0}') - 999"),
    "stale": Ids("CREATE SEQUENCE counter_{0}; CREATE SEQUENCE {0}_seq; SELECT setval('{0}_seq', 99999)",
                 drawn="nextval('counter_{0}')"),
    "owned": Ids(after="CREATE SEQUENCE counter_{0} OWNED BY {0}.id", drawn="nextval('counter_{0}')"),
    "named": Ids("CREATE SEQUENCE counter_{0}", drawn="nextval('counter_{0}')",
                 arguments=", sequence => 'counter_{0}'"),
    "domain": Ids("CREATE SEQUENCE counter_{0}; CREATE DOMAIN id_{0} bigint DEFAULT nextval('counter_{0}')",
                  "id_{0}"),
    "function": Ids(NEXT + "bigint LANGUAGE sql AS $$SELECT nextval('counter_{0}')$$",
                    "bigint DEFAULT next_{0}()"),
    "trigger": Ids(NEXT + "trigger LANGUAGE plpgsql AS"
                   " $$BEGIN NEW.id := nextval('counter_{0}'); RETURN NEW; END$$",
                   after="CREATE TRIGGER ids BEFORE INSERT ON {0} FOR EACH ROW EXECUTE FUNCTION next_{0}()"),
    "highest": Ids(drawn="(SELECT coalesce(max(id), 0) + 1 FROM {0})", arguments=", creates => false"),
}
SCHEMA = """
    CREATE TABLE {0} (id {1} PRIMARY KEY, login text NOT NULL, address text, credit int NOT NULL DEFAULT 0);
    CREATE TABLE charge_{0} (customer bigint REFERENCES {0}, login text)"""
MAPS = """
    SELECT wb.map('{0}:<id>', '{0}', fields => '{{address}}', adds => '{{credit}}'{1}),
           wb.map('charges_{0}', 'charge_{0}', appends => '{{customer, login}}')"""


class Shop:
    """Each write names the login that it is meant for, so that a stranger's data can be recognized."""

    def __init__(self, servers, cache_address):
        self.servers = servers
        self.cache = Connection(cache_address, 60)
        self.tables = {"by_" + way: Ids(*(part.format("by_" + way) for part in ids))
                       for way, ids in WAYS.items()}
        self.charges = Counter()  # that the cache has acknowledged, by login
        self.logins = itertools.count()
        self.regulars = {}  # for each table, a customer whom no failover loses
        self.sign_ups = 0
        self.thread = self.error = None
        self.closing = threading.Event()

    def create(self):
        for table, ids in self.tables.items():
            self.servers.sql(";".join([ids.before, SCHEMA.format(table, ids.column), ids.after,
                                       MAPS.format(table, ids.arguments)]))
            with closing(self._connect()) as database:
                self.regulars[table] = self._sign_up(database, table)
        until("the mappings are acquired",
              lambda: self.servers.sql("SELECT bool_and(acquired) FROM wb.maps")[0][0])

    def open(self):
        self.closing.clear()
        self.thread = threading.Thread(target=self._serve, daemon=True)
        self.thread.start()

    def close(self):
        self.closing.set()
        self.thread.join()
        assert self.error is None, self.error

    def await_sign_ups(self, for_each_table):
        goal = self.sign_ups + for_each_table * len(self.tables)
        until("customers sign up", lambda: self.sign_ups >= goal or self.error)

    def _connect(self):
        return connect(self.servers.dsn + " target_session_attrs=read-write")

    def _serve(self):
        """Connect again at once, so as to reach a new primary before the nodes do."""
        try:
            while not self.closing.wait(0.005):
                with suppress(psycopg2.Error):
                    with closing(self._connect()) as database:
                        self._serve_customers(database)
        except Exception as error:
            self.error = error

    def _serve_customers(self, database):
        for table in itertools.cycle(self.tables):
            if self.closing.is_set():
                return
            self._charge(table, self._sign_up(database, table), self.regulars[table])
            self.sign_ups += 1

    def _sign_up(self, database, table):
        login = "%s-%d" % (table, next(self.logins))
        insert = f"INSERT INTO {table} (id, login) VALUES ({self.tables[table].drawn}, %s) RETURNING id"
        return rows_of(database, insert, login)[0][0], login

    def _charge(self, table, *customers):
        for number, login in customers:
            self.cache.send(["WB.ADD", "%s:%d" % (table, number), "credit", 1, "address", login],
                            ["XADD", "charges_" + table, "*", "customer", number, "login", login])
        for _, login in customers:
            replies = self.cache.receive(), self.cache.receive()
            assert not any(isinstance(reply, Exception) for reply in replies), (login, replies)
            self.charges[login] += 1

    def strangers(self):
        """The rows that have the data of another login."""
        return [row for table in self.tables for row in self.servers.sql(
            "SELECT id, login, address FROM {0} WHERE address <> login UNION ALL SELECT id, c.login, e.login"
            " FROM {0} AS c JOIN charge_{0} AS e ON customer = id AND e.login <> c.login".format(table))]

    def _accounts(self):
        return [row for table in self.tables for row in self.servers.sql(
            "SELECT login, '{0}:' || id, credit, coalesce(n, 0) FROM {0} LEFT JOIN (SELECT customer AS id,"
            " count(*) AS n FROM charge_{0} GROUP BY 1) AS e USING (id)".format(table))]

    def unbalanced(self, except_credit_of=()):
        """The customers whose credit or events are not the charges that were acknowledged."""
        return [(login, credit, events, self.charges[login])
                for login, key, credit, events in self._accounts()
                if events != self.charges[login] or credit != events and key not in except_credit_of]

    def missing_credit(self):
        return sum(self.charges.values()) - sum(credit for _, _, credit, _ in self._accounts())
