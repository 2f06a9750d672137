/* A user, and what that user may do (docs/operate/access.md). Pure. */
#ifndef WB_NODE_ACCESS_USER_H
#define WB_NODE_ACCESS_USER_H

#include "proto/base/arena.h"
#include "proto/base/status.h"
#include "proto/login.h"

enum { USERS_MAX = 256, USER_PREFIXES_MAX = 64 };

/* A command names the rights that it needs, and a user must have all of them. A command that names no right
 * is refused to everybody. */
enum right {
    RIGHT_READ = 1 << 0,
    RIGHT_WRITE = 1 << 1,
    RIGHT_ADMIN = 1 << 2,
    RIGHT_ALL_KEYS = 1 << 3, /* a user without prefixes has it */
    RIGHT_LOGIN = 1 << 4,    /* every user has it */
    RIGHT_PUBLIC = 1 << 5,   /* even an unauthenticated client has it */
};

/* A user owns its strings. If it has neither password nor password_hash, any password is accepted. */
struct user {
    char *name;
    char *password;
    char *password_hash;
    unsigned rights; /* of READ, WRITE, ADMIN */
    char *prefixes[USER_PREFIXES_MAX];
    unsigned n_prefixes; /* 0: all keys */
};

/* On a node without users, every client is this user. */
extern const struct user user_unrestricted;

/* Does @user have all of @rights? May @user access @key? In both functions, a NULL @user is an
 * unauthenticated client. */
bool user_may(const struct user *user, unsigned rights);
bool user_has_key(const struct user *user, struct bytes key);

/* The prefix by which to list keys for a user who asks for @wanted. That is @wanted itself if the user may
 * access all such keys, or else a prefix in @arena that is taken from the user's own prefixes. The caller
 * filters the result. Filtering alone would not do: the number of steps of a listing would reveal whether
 * other users' keys begin with @wanted. */
struct bytes user_listing_prefix(const struct user *user, struct bytes wanted, struct arena *arena);
bool user_sees_all_rows(const struct user *user);
/* PostgreSQL's errors can quote any row. Return @error (may be NULL or empty), or a substitute if @user may
 * not see all rows. */
const char *user_database_error(const struct user *user, const char *error);
/* The same for replies to applications, which pass errors on to their users: whatever the rights of @user,
 * the result does not name the database's host, port or role. */
const char *user_flush_error(const struct user *user, const char *error);
/* Return the @message of a refused request, likewise without those names; or NULL if it could quote an error
 * of PostgreSQL, and @user may not see all rows. */
const char *user_refusal_message(const struct user *user, enum status status, const char *message);

bool user_has_password(const struct user *user);
/* "read", "write", "admin"; NULL for other bits. */
const char *user_right_name(unsigned right);

void user_copy(struct user *to, const struct user *from);
void user_deinit(struct user *user);

#endif
