/* The users of a node, and logins on any of its ports. Threading: the loop's thread.
 *
 * A port keeps a struct login for each connection, and asks access_user for each request; user.h says what
 * that user may do. */
#ifndef WB_NODE_ACCESS_ACCESS_H
#define WB_NODE_ACCESS_ACCESS_H

#include <uv.h>

#include "node/access/user.h"
#include "proto/base/log.h"

struct access;
struct access_attempt;

/* Create the login checker, at first without users. @logger is borrowed. */
struct access *access_create(uv_loop_t *loop, const struct logger *logger);
/* Close @access; it is freed in a later turn of the loop. Pending attempts end without their callbacks. */
void access_close(struct access *access);

/* Replace the users by copies of @users. A login stays valid if its user's name and password are the same. */
void access_set_users(struct access *access, const struct user *users, unsigned n);

/* The next four functions accept a NULL @access, which has no users. A returned user is borrowed until the
 * next access_set_users. */
bool access_has_users(const struct access *access);
/* The user number @index; NULL after the last one. A node without users has only user_unrestricted. */
const struct user *access_user_at(const struct access *access, unsigned index);
/* The user that @login stands for now. NULL: an unauthenticated client. */
const struct user *access_user(const struct access *access, struct login *login);

/* Set @login to the user @name without a password, for a client that another node has authenticated. An
 * empty name stands for no login. False: this node has users, but none of that name. */
bool access_adopt_login(const struct access *access, struct bytes name, struct login *login);

struct access_credentials {
    struct bytes name, password; /* of any length */
    const char *peer;            /* HOST:PORT, numeric, an IPv6 host in brackets */
    const char *port;            /* a literal, for the log: "client", "redis", "http" */
};
typedef void access_done_fn(void *data, bool right);

/* Check a name and a password; if they are right, set *@login. @given is borrowed until return.
 *
 * Returns NULL if they are right and nothing needs to wait, which is the usual case; @done is not called.
 * Otherwise @done is called once, later, unless the attempt is cancelled before; @login must live until then.
 * A connection must have only one attempt at a time: parallel guesses would wait out one penalty together. */
struct access_attempt *access_log_in(struct access *access, const struct access_credentials *given,
    struct login *login, access_done_fn *done, void *data);
void access_cancel(struct access_attempt *attempt);

/* The number of failed logins since the start. */
uint64_t access_failures(const struct access *access);

#endif
