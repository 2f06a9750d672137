#include "flush/pg/pg_dsn.h"

#include <string.h>

#include "proto/test/test.h"

TEST(accepts_what_libpq_can_use)
{
    static const char *const good[] = {"", "shop", "host=db1.invalid,::1,/run/postgresql port=5432,,5433",
        "host=a,b hostaddr=10.0.0.1, port=1 sslmode=verify-full", "user=me@server password='a b=\\' pwd=:@'",
        "postgresql://u:a%40b@[::1]:5432,db2/shop?sslmode=require", "postgres://db/shop?user=me@server",
        "postgresql:///shop?host=/tmp", "options='-c search_path=a,b' passfile=/etc/pgpass keepalives=0",
        "host=/cloudsql/compass:europe-west1:db", "postgresql:///shop?host=/cloudsql/ski-pass:eu:db",
        "host=/cloudsql/my-password:eu:db", "options='-c app.bypass=on' application_name=compass:web"};
    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        char message[256];
        if (!pg_dsn_check(good[i], message, sizeof message)) {
            fail_msg("%s: %s", good[i], message);
        }
    }
}

/* Each part of a password has "zq" in it. */
TEST(names_the_mistake_and_never_the_password)
{
    static const char *const bad[][2] = {
        {"host=a prt=5432 password=zq", "\"prt\""},
        {"postgres://u:zq@h/db?ssl_mode=require", "\"ssl_mode\""},
        {"pasword=zq", "\"pasword\""},
        {"password=zq zqb", "single quotes"},
        {"password=zq zqb=zqc", "unknown keyword"},
        {"password='zq", "malformed"},
        {"host db password zq", "malformed"},
        {"user= password=zq", "value of user"},
        {"dbname=shoppassword=zq", "value of dbname"},
        {"host=a;Pwd=zq", "value of host"},
        {"host=/run/a;pass=zq", "value of host"},
        {"user=a,pass:zq", "value of user"},
        {"dbname=postgres://u:zq@h/db", "value of dbname"},
        {"postgress://u:zq@h/db", "malformed"},
        {"jdbc:postgresql://u:zq@h/db?ssl=true", "postgresql://..."},
        {"postgres://u:zq@zq@h/db", "%40"},
        {"postgres://u:12/zq@h/db", "%2F"},
        {"postgres://u:zq/?zq=zq@h/db", "%2F"},
        {"postgres://u:zq%zq@h/db", "%25"},
        {"postgres://u:zq@[::1/db", "malformed"},
        {"postgres://h/db?password=zq&zqb=zq", "%26"},
        {"postgres://h/db&password=zq", "value of dbname"},
        {"postgres://u:zq/db", "port in"},
        {"port=65536", "port in"},
        {"host=a,b port=1,0", "port in"},
        {"host=db:5432", "host in"},
        {"hostaddr=db", "hostaddr in"},
        {"keepalives_idle=5s", "keepalives_idle in"},
        {"host=a,b port=1,2,3", "length"},
        {"host=a,b hostaddr=::1", "length"},
        {"sslmode=zq", "sslmode"},
        {"channel_binding=zq", "channel_binding"},
        {"target_session_attrs=zq", "target_session_attrs"},
        {"service=zq", "service"},
    };
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        char message[512] = "accepted";
        if (pg_dsn_check(bad[i][0], message, sizeof message) || strstr(message, bad[i][1]) == NULL ||
            strstr(message, "zq") != NULL || strlen(message) > 255) {
            fail_msg("%s: %s", bad[i][0], message);
        }
    }
}

TEST(only_secrets_may_differ_for_a_reload)
{
    assert_true(pg_dsn_same_but_password("host=a password=x", "postgresql://a?password=y"));
    assert_true(pg_dsn_same_but_password("host=a password=x", "passfile=/p host=a"));
    assert_true(pg_dsn_same_but_password("shop", "shop"));
    assert_false(pg_dsn_same_but_password("shop", "other"));
    assert_false(pg_dsn_same_but_password("host=a password=x", "host=b password=y"));
    assert_false(pg_dsn_same_but_password("host=a", "host=a user=u"));
}
