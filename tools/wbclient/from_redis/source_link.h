/* A connection to one Redis server, with pipelining. hiredis encodes the commands and parses the replies. The
 * socket is ours, because the hiredis of Debian 12 has no TLS. A shell: calls block, until the server has
 * been silent for the session's deadline, or a signal comes. */
#ifndef WB_TOOLS_WBCLIENT_SOURCE_LINK_H
#define WB_TOOLS_WBCLIENT_SOURCE_LINK_H

#include <hiredis/hiredis.h>

#include "proto/tls/tls_stream.h"
#include "tools/wbclient/session.h"
#include "tools/wbclient/from_redis/source_url.h"

/* Room for the largest value that fits, twice. */
enum { SOURCE_REPLY_BYTES_MAX = 32 * 1024 * 1024 };

/* What all links to one source share. */
struct source_access {
    struct session *s;
    struct source_url url;
    struct tls_context *tls; /* NULL: no TLS */
    const char *server_name; /* that certificates must have; NULL: the host of each server */
    /* The last failure of any link. */
    int code;
    char problem[1024];
};

/* To begin, zero it and set the first two fields. */
struct source_link {
    struct source_access *access;
    struct address address;
    bool overrun; /* the failure was a reply above SOURCE_REPLY_BYTES_MAX */
    /* private */
    redisReader *reader; /* NULL: the link is closed */
    int fd;
    struct tls_stream *tls;
    struct buf out, wire; /* commands that wait for the handshake; bytes that wait for the socket */
    bool has_answered;
};

/* Connect and log in. After a failure of this or any other call, only source_link_close is allowed. */
bool source_link_open(struct source_link *link);
void source_link_close(struct source_link *link);
static inline bool source_link_is_open(const struct source_link *link)
{
    return link->reader != NULL;
}

/* Queue a command. @format is that of hiredis: blanks separate words, and %b takes a pointer and a size_t. */
void source_link_send(struct source_link *link, const char *format, ...);
void source_link_send_words(struct source_link *link, const char **words, const size_t *lens, size_t n);
/* Wait for the next reply, which may be an error. The caller calls freeReplyObject. NULL: a failure. */
redisReply *source_link_receive(struct source_link *link);
/* Like source_link_receive, but a reply that is not of the hiredis @type is a failure of @command. */
redisReply *source_link_expect(struct source_link *link, int type, const char *command);

/* Set access->code and access->problem, which gets the server's address in front. Both return false. */
bool source_link_fail(struct source_link *link, int code, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
bool source_link_reject(struct source_link *link, const redisReply *reply, const char *command);

/* Whether @reply is an error that begins with @word. */
bool source_reply_is(const redisReply *reply, const char *word);
/* The bytes of a string, a status or an error; no bytes for other replies. */
static inline struct bytes source_reply_bytes(const redisReply *reply)
{
    return reply->str != NULL ? bytes_of(reply->str, reply->len) : bytes_of("", 0);
}

#endif
