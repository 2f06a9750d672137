/* The command wbnode --hash-password. */
#ifndef WB_NODE_HASH_PASSWORD_H
#define WB_NODE_HASH_PASSWORD_H

/* Read a password from a terminal or from standard input, and print its hash. Returns NULL, or a message that
 * says what went wrong. */
const char *hash_password_run(void);

#endif
